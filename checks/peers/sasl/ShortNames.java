import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.server.auth.KerberosName;

/** Reads lines with a rule, a tab and a principal. Prints a line with the short name for each. */
public class ShortNames {
  public static void main(String[] args) throws IOException {
    StringBuilder names = new StringBuilder();
    for (String line : Files.readAllLines(Path.of(args[0]))) {
      String[] fields = line.split("\t");
      try {
        System.setProperty("zookeeper.security.auth_to_local", fields[0]);
        KerberosName.setConfiguration();
        names.append(new KerberosName(fields[1]).getShortName());
      } catch (IllegalArgumentException refusal) {
        names.append("refused");
      }
      names.append('\n');
    }
    System.out.write(names.toString().getBytes(StandardCharsets.UTF_8));
    System.out.flush();
  }
}
