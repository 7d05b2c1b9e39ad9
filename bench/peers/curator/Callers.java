import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.RetryForever;

/** Curator's callers. They do what bench/src/compare/recipes/programs/callers.ts does. */
public class Callers {
  private static final int PERMITS = 3;
  private static final byte[] ITEM = new byte[100];
  private static final AtomicInteger holders = new AtomicInteger();

  private interface Cycle {
    void run() throws Exception;
  }

  public static void main(String[] ports) throws Exception {
    List<CuratorFramework> clients = new ArrayList<>();
    for (String port : ports) {
      CuratorFramework client = CuratorFrameworkFactory.builder()
          .connectString("127.0.0.1:" + port).ensembleTracker(false).retryPolicy(new RetryForever(100)).build();
      client.start();
      client.blockUntilConnected();
      clients.add(client);
    }
    var threads = Executors.newCachedThreadPool();
    var input = new BufferedReader(new InputStreamReader(System.in));
    try {
      for (String line; (line = input.readLine()) != null; ) {
        String[] order = line.split(" ");
        long beganAtNs = System.nanoTime();
        long endAtNs = beganAtNs + Long.parseLong(order[3]) * 1_000_000;
        List<Callable<Integer>> callers = new ArrayList<>();
        for (int index = 0; index < Integer.parseInt(order[2]); index++) {
          Cycle cycle = cycleOf(order[0], clients.get(index % clients.size()), order[1]);
          callers.add(() -> {
            int count = 0;
            for (; System.nanoTime() < endAtNs; count++) cycle.run();
            return count;
          });
        }
        long count = 0;
        for (var caller : threads.invokeAll(callers)) count += caller.get();
        System.out.println(count * 1e9 / (System.nanoTime() - beganAtNs));
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static Cycle cycleOf(String recipe, CuratorFramework client, String path) {
    if (recipe.equals("Lock")) {
      var lock = new InterProcessMutex(client, path);
      return () -> {
        lock.acquire();
        hold(1);
        lock.release();
      };
    }
    if (recipe.equals("Semaphore")) {
      var semaphore = new InterProcessSemaphoreV2(client, path, PERMITS);
      return () -> {
        var permit = semaphore.acquire();
        hold(PERMITS);
        permit.close();
      };
    }
    var queue = new SimpleDistributedQueue(client, path);
    return () -> {
      queue.offer(ITEM);
      queue.take();
    };
  }

  private static void hold(int holdersMax) {
    if (holders.incrementAndGet() > holdersMax) throw new IllegalStateException("too many holders");
    holders.decrementAndGet();
  }
}
