/* Updates its own ephemeral in a loop, and prints the start time of each successful update. */
#include <stdio.h>
#include <sys/time.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

static long long now(void) {
  struct timeval time;
  gettimeofday(&time, NULL);
  return time.tv_sec * 1000LL + time.tv_usec / 1000;
}

int main(int argc, char **argv) {
  if (argc != 2) return 2;
  zoo_set_debug_level(0);
  zhandle_t *client = zookeeper_init(argv[1], NULL, 6000, NULL, NULL, 0);
  while (zoo_create(client, "/mine", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0) != ZOK) usleep(20000);
  for (;;) {
    long long begun = now();
    int outcome = zoo_set(client, "/mine", "", 0, -1);
    if (outcome == ZOK) printf("changed %lld\n", begun);
    else if (outcome != ZCONNECTIONLOSS && outcome != ZOPERATIONTIMEOUT) printf("failed: %s\n", zerror(outcome));
    fflush(stdout);
    usleep(20000);
  }
}
