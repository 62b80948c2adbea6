// A cheap closed-loop load for ZooKeeper's protocol. ZooKeeper's Java client would take CPU time from the servers.
// usage: zookeeper-load set|sync SESSIONS OUTSTANDING SECONDS PORT...
//
// The sessions use the ports of 127.0.0.1 in turn. Each keeps OUTSTANDING operations on its own znode in progress.
// An operation is a setData of 256 bytes, or a sync and a getData. The program prints the number of completed
// operations and the seconds that they took. It fails at the first error.
#include <arpa/inet.h>
#include <err.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { CREATE = 1, GET_DATA = 4, SET_DATA = 5, SYNC = 9, CLOSE_SESSION = -11 };
enum { NODE_EXISTS = -110, ALL_PERMISSIONS = 31, ANY_VERSION = -1, PERSISTENT = 0, PASSWORD_BYTES = 16 };
enum { VALUE_BYTES = 256, TIMEOUT_MILLIS = 30000, MAX_SESSIONS = 256, MAX_OUTSTANDING = 128, BUFFER_BYTES = 1 << 16 };
// A reply begins with its length, the xid, the zxid and the error code.
enum { LENGTH_BYTES = 4, XID_OFFSET = 4, ERROR_OFFSET = 16, HEADER_BYTES = 20 };

typedef struct {
  int socket;
  int xid;
  int unanswered;
  int received_bytes;
  char path[32];
  char received[BUFFER_BYTES];
} Session;

static Session sessions[MAX_SESSIONS];
// The requests that the next flush sends. There is room for MAX_OUTSTANDING operations.
static char output[BUFFER_BYTES];
static int output_bytes;

static double now_seconds(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static int int_at(const char *bytes) {
  uint32_t value;
  memcpy(&value, bytes, sizeof value);
  return (int) ntohl(value);
}

static void set_int(int offset, int value) {
  uint32_t bytes = htonl(value);
  memcpy(output + offset, &bytes, sizeof bytes);
}

static void put_int(int value) {
  set_int(output_bytes, value);
  output_bytes += 4;
}

static void put_zeros(int count) {
  memset(output + output_bytes, 0, count);
  output_bytes += count;
}

static void put_buffer(int length) {
  put_int(length);
  put_zeros(length);
}

static void put_text(const char *text) {
  int length = strlen(text);
  put_int(length);
  memcpy(output + output_bytes, text, length);
  output_bytes += length;
}

static int begin_frame(void) {
  put_int(0);
  return output_bytes;
}

static void end_frame(int start) {
  set_int(start - LENGTH_BYTES, output_bytes - start);
}

static void put_handshake(void) {
  int start = begin_frame();
  put_zeros(4 + 8);  // the protocol's version, and the last zxid seen
  put_int(TIMEOUT_MILLIS);
  put_zeros(8);  // no session yet
  put_buffer(PASSWORD_BYTES);
  put_zeros(1);  // not read-only
  end_frame(start);
}

static void put_request(Session *session, int type) {
  int start = begin_frame();
  put_int(++session->xid);
  put_int(type);
  if (type != CLOSE_SESSION) {
    put_text(session->path);
  }
  switch (type) {
    case CREATE:
      put_buffer(VALUE_BYTES);
      put_int(1);  // one entry in the ACL
      put_int(ALL_PERMISSIONS);
      put_text("world");
      put_text("anyone");
      put_int(PERSISTENT);
      break;
    case SET_DATA:
      put_buffer(VALUE_BYTES);
      put_int(ANY_VERSION);
      break;
    case GET_DATA:
      put_zeros(1);  // no watch
      break;
  }
  end_frame(start);
}

static void flush(Session *session) {
  if (output_bytes > 0 && send(session->socket, output, output_bytes, MSG_NOSIGNAL) != output_bytes) {
    err(1, "%s: cannot send", session->path);
  }
  output_bytes = 0;
}

// Returns the size of the reply at this offset, or 0 if the reply is incomplete.
static int reply_bytes(const Session *session, int offset) {
  int available = session->received_bytes - offset;
  if (available < LENGTH_BYTES) {
    return 0;
  }
  int length = int_at(session->received + offset);
  if (length < HEADER_BYTES - LENGTH_BYTES || length > BUFFER_BYTES - LENGTH_BYTES) {
    errx(1, "%s: a reply of %d bytes is not ZooKeeper's protocol", session->path, length);
  }
  return available < LENGTH_BYTES + length ? 0 : LENGTH_BYTES + length;
}

static void receive(Session *session) {
  int count = read(session->socket, session->received + session->received_bytes, BUFFER_BYTES - session->received_bytes);
  if (count <= 0) {
    errx(1, "%s: the server closed the connection, or did not answer in time", session->path);
  }
  session->received_bytes += count;
}

static void discard(Session *session, int bytes) {
  session->received_bytes -= bytes;
  memmove(session->received, session->received + bytes, session->received_bytes);
}

// Waits for one reply, and returns its error code.
static int await_reply(Session *session) {
  while (reply_bytes(session, 0) == 0) {
    receive(session);
  }
  int error = int_at(session->received + ERROR_OFFSET);
  discard(session, reply_bytes(session, 0));
  return error;
}

static void connect_to(Session *session, int port) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  session->socket = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(session->socket, IPPROTO_TCP, TCP_NODELAY, &(int) {1}, sizeof(int));
  setsockopt(session->socket, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval) {TIMEOUT_MILLIS / 1000, 0}, sizeof(struct timeval));
  if (connect(session->socket, (struct sockaddr *) &address, sizeof address) != 0) {
    err(1, "cannot connect to port %d", port);
  }
}

static void open_session(Session *session, int number, int port) {
  snprintf(session->path, sizeof session->path, "/load%d", number);
  connect_to(session, port);
  put_handshake();
  flush(session);
  await_reply(session);
  put_request(session, CREATE);
  flush(session);
  int error = await_reply(session);
  if (error != 0 && error != NODE_EXISTS) {
    errx(1, "%s: create failed with error %d", session->path, error);
  }
}

// Otherwise the session would expire during a later measurement.
static void close_session(Session *session) {
  put_request(session, CLOSE_SESSION);
  flush(session);
  await_reply(session);
  close(session->socket);
}

static void put_operation(Session *session, int type) {
  put_request(session, type);
  session->unanswered++;
  if (type == SYNC) {
    put_request(session, GET_DATA);
    session->unanswered++;
  }
}

// Reads the replies that have arrived, and returns the number of operations that they complete.
static int take_replies(Session *session, int type) {
  int completed = 0;
  int offset = 0;
  receive(session);
  for (int bytes; (bytes = reply_bytes(session, offset)) > 0; offset += bytes) {
    int error = int_at(session->received + offset + ERROR_OFFSET);
    if (error != 0) {
      errx(1, "%s: request %d failed with error %d", session->path, int_at(session->received + offset + XID_OFFSET), error);
    }
    session->unanswered--;
    completed += type != SYNC || session->unanswered % 2 == 0;
  }
  discard(session, offset);
  return completed;
}

static void send_operations(Session *session, int type, int count) {
  for (int i = 0; i < count; i++) {
    put_operation(session, type);
  }
  flush(session);
}

// Returns the number of completed operations, once all that were sent have their replies.
static long run(int type, int session_count, int outstanding, double end_seconds) {
  struct pollfd sockets[MAX_SESSIONS];
  for (int i = 0; i < session_count; i++) {
    sockets[i] = (struct pollfd) {.fd = sessions[i].socket, .events = POLLIN};
    send_operations(&sessions[i], type, outstanding);
  }
  long sent = session_count * outstanding;
  long completed = 0;
  while (completed < sent) {
    if (poll(sockets, session_count, TIMEOUT_MILLIS) <= 0) {
      errx(1, "no reply within %d ms", TIMEOUT_MILLIS);
    }
    for (int i = 0; i < session_count; i++) {
      int count = sockets[i].revents ? take_replies(&sessions[i], type) : 0;
      completed += count;
      if (count > 0 && now_seconds() < end_seconds) {
        send_operations(&sessions[i], type, count);
        sent += count;
      }
    }
  }
  return completed;
}

static int number(const char *name, const char *text, int max) {
  char *end;
  long value = strtol(text, &end, 10);
  if (*end != '\0' || value < 1 || value > max) {
    errx(2, "%s = %s: must be a whole number from 1 to %d", name, text, max);
  }
  return value;
}

int main(int argc, char **argv) {
  if (argc < 6 || (strcmp(argv[1], "set") != 0 && strcmp(argv[1], "sync") != 0)) {
    errx(2, "usage: zookeeper-load set|sync SESSIONS OUTSTANDING SECONDS PORT...");
  }
  int type = strcmp(argv[1], "set") == 0 ? SET_DATA : SYNC;
  int session_count = number("SESSIONS", argv[2], MAX_SESSIONS);
  int outstanding = number("OUTSTANDING", argv[3], MAX_OUTSTANDING);
  int seconds = number("SECONDS", argv[4], 86400);
  for (int i = 0; i < session_count; i++) {
    open_session(&sessions[i], i, number("PORT", argv[5 + i % (argc - 5)], 65535));
  }
  double start_seconds = now_seconds();
  long completed = run(type, session_count, outstanding, start_seconds + seconds);
  printf("%ld %.3f\n", completed, now_seconds() - start_seconds);
  for (int i = 0; i < session_count; i++) {
    close_session(&sessions[i]);
  }
}
