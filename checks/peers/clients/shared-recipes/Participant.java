import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.RetryForever;

/**
 * Runs recipes with Curator: `java Participant.java CONNECT_STRING JOURNAL ROUNDS`.
 * shared-recipes.spec.ts checks the journal.
 */
public class Participant {
  private static Path journal;

  public static void main(String[] args) throws Exception {
    journal = Path.of(args[1]);
    int rounds = Integer.parseInt(args[2]);
    try (CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], 10_000, 10_000, new RetryForever(100))) {
      client.start();
      client.blockUntilConnected();

      InterProcessMutex lock = new InterProcessMutex(client, "/lock");
      InterProcessReadWriteLock readWrite = new InterProcessReadWriteLock(client, "/read-write");
      InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(client, "/semaphore", 2);
      meet("lock");
      for (int round = 0; round < rounds; round++) {
        lock.acquire();
        hold("lock", "write");
        lock.release();
      }
      meet("read-write");
      for (int round = 0; round < rounds; round++) {
        String how = ThreadLocalRandom.current().nextBoolean() ? "read" : "write";
        InterProcessMutex side = how.equals("read") ? readWrite.readLock() : readWrite.writeLock();
        side.acquire();
        hold("read-write", how);
        side.release();
      }
      meet("semaphore");
      for (int round = 0; round < rounds; round++) {
        var permit = semaphore.acquire();
        hold("semaphore", "permit");
        semaphore.returnLease(permit);
      }
      meet("selector");
      for (int round = 0; round < rounds; round++) lead(client);
      meet("latch");
      for (int round = 0; round < rounds; round++) latch(client);

      DistributedBarrier barrier = new DistributedBarrier(client, "/barrier");
      barrier.waitOnBarrier();
      note("barrier", "passed");

      SimpleDistributedQueue queue = new SimpleDistributedQueue(client, "/queue/items");
      for (int round = 0; round < rounds; round++) {
        String item = "curator-" + round;
        note("queue", "put " + item);
        queue.offer(item.getBytes(StandardCharsets.UTF_8));
        note("queue", "took " + new String(queue.take(), StandardCharsets.UTF_8));
      }
    }
    System.exit(0);
  }

  /** Leads once as a selector. */
  private static void lead(CuratorFramework client) throws Exception {
    CountDownLatch led = new CountDownLatch(1);
    var listener = new LeaderSelectorListenerAdapter() {
      @Override
      public void takeLeadership(CuratorFramework leader) throws Exception {
        hold("selector", "write");
        led.countDown();
      }
    };
    try (LeaderSelector selector = new LeaderSelector(client, "/selector", listener)) {
      selector.setId("curator");
      selector.start();
      led.await();
    }
  }

  /** Leads once as a latch. */
  private static void latch(CuratorFramework client) throws Exception {
    try (LeaderLatch latch = new LeaderLatch(client, "/latch", "curator")) {
      latch.start();
      latch.await();
      hold("latch", "write");
    }
  }

  /** Waits until all three programs reach a recipe, so that they contend for it. */
  private static void meet(String recipe) throws Exception {
    note(recipe, "begins");
    while (Files.readString(journal).split(" " + recipe + " begins\n", -1).length <= 3) Thread.sleep(5);
  }

  private static void hold(String recipe, String how) throws Exception {
    note(recipe, "in " + how);
    Thread.sleep(ThreadLocalRandom.current().nextInt(10));
    note(recipe, "out " + how);
  }

  /** Appends a line. All participants share the file, so it shows the order of their actions. */
  private static void note(String recipe, String what) throws Exception {
    Files.writeString(journal, "curator " + recipe + " " + what + "\n", StandardOpenOption.APPEND);
  }
}
