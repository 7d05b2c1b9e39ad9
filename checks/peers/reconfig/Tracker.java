import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

/** Answers each byte of input with a write, then prints its session and the servers it knows. */
public class Tracker {
  public static void main(String[] args) throws Exception {
    try (var curator = CuratorFrameworkFactory.newClient(args[0], new RetryNTimes(10, 100))) {
      curator.start();
      var client = curator.getZookeeperClient();
      while (System.in.read() >= 0) {
        curator.setData().forPath("/", new byte[0]);
        System.out.println(client.getZooKeeper().getSessionId() + " " + client.getCurrentConnectionString());
      }
    }
  }
}
