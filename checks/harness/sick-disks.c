/*
 * Delays the flushes of a process that preloads this library. The file FOLDER/PID has the delay in
 * milliseconds. A waiting flush reads it again and again, so it goes on once the file is removed.
 * The directory FOLDER/PID.hit shows that a flush has waited.
 */
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define POLL_MS 10

static double now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static double delay_ms(const char *path) {
  FILE *file = fopen(path, "re");
  if (file == NULL) return 0;
  double ms;
  if (fscanf(file, "%lf", &ms) != 1) ms = 0;
  fclose(file);
  return ms;
}

static int flush_late(long call, int descriptor) {
  char order[sizeof FOLDER + 32], hit[sizeof order];
  snprintf(order, sizeof order, "%s/%d", FOLDER, getpid());
  snprintf(hit, sizeof hit, "%s/%d.hit", FOLDER, getpid());
  for (double start_ms = now_ms(), left_ms; (left_ms = start_ms + delay_ms(order) - now_ms()) > 0;) {
    mkdir(hit, 0700);
    usleep(1000 * (left_ms < POLL_MS ? left_ms : POLL_MS));
  }
  return syscall(call, descriptor);
}

int fsync(int descriptor) { return flush_late(SYS_fsync, descriptor); }

int fdatasync(int descriptor) { return flush_late(SYS_fdatasync, descriptor); }
