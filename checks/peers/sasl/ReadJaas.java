import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.HexFormat;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Prints a line for each of the files 0, 1, 2, ... of a folder: the JDK's reading of two sections. */
public class ReadJaas {
  public static void main(String[] args) {
    for (int number = 0; Files.exists(Path.of(args[0], "" + number)); number++) {
      System.out.println(read(Path.of(args[0], "" + number).toUri()));
    }
  }

  static String read(URI file) {
    Configuration configuration;
    try {
      configuration = Configuration.getInstance("JavaLoginConfig", new URIParameter(file));
    } catch (NoSuchAlgorithmException | IllegalArgumentException refusal) {
      return "refused";
    }
    StringBuilder line = new StringBuilder();
    for (String section : new String[] {"Client", "Server"}) {
      AppConfigurationEntry[] entries = configuration.getAppConfigurationEntry(section);
      for (AppConfigurationEntry entry : entries == null ? new AppConfigurationEntry[0] : entries) {
        String flag = entry.getControlFlag().toString().replaceAll(".* ", "");
        line.append(" " + section + " " + hex(entry.getLoginModuleName()) + " " + flag);
        new TreeMap<>(entry.getOptions()).forEach((key, value) -> line.append(" " + hex(key) + "=" + hex((String) value)));
      }
    }
    return line.toString();
  }

  static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
  }
}
