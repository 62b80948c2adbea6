/* A tour with ZooKeeper's C client. It prints what each call returns. usage: tour CONNECTION_STRING */
#define THREADED
#include <semaphore.h>
#include <stdio.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

static const char *hosts;
static sem_t connected, fired, answered;
static char event[200];

static void on_session(zhandle_t *zk, int type, int state, const char *path, void *context) {
  if (type == ZOO_SESSION_EVENT && state == ZOO_CONNECTED_STATE) {
    sem_post(&connected);
  }
}

static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) {
  if (type != ZOO_SESSION_EVENT) {
    const char *name = type == ZOO_CREATED_EVENT ? "created" : type == ZOO_DELETED_EVENT ? "deleted"
        : type == ZOO_CHANGED_EVENT ? "changed" : type == ZOO_CHILD_EVENT ? "children" : "unknown";
    snprintf(event, sizeof event, "%s %s", name, path);
    sem_post(&fired);
  }
}

static void on_answer(int code, const void *result) {
  *(int *) result = code;
  sem_post(&answered);
}

static void on_stat(int code, const struct Stat *stat, const void *result) {
  on_answer(code == ZOK ? stat->version : code, result);
}

static void print_event(void) {
  sem_wait(&fired);
  printf("event: %s\n", event);
}

static void print(const char *call, int code) {
  printf("%s: %s\n", call, zerror(code));
}

static zhandle_t *open_session(void) {
  zhandle_t *zk = zookeeper_init(hosts, on_session, 40000, NULL, NULL, 0);
  sem_wait(&connected);
  return zk;
}

static void create(zhandle_t *zk, const char *path, int mode) {
  char name[100] = "";
  int code = zoo_create(zk, path, "one", 3, &ZOO_OPEN_ACL_UNSAFE, mode, name, sizeof name);
  printf("create %s: %s\n", path, code == ZOK ? name : zerror(code));
}

static void get(zhandle_t *zk, const char *path, watcher_fn watcher) {
  char data[100];
  int length = sizeof data;
  struct Stat stat;
  int code = zoo_wget(zk, path, watcher, NULL, data, &length, &stat);
  if (code == ZOK) {
    printf("get %s: %.*s, version %d, children %d\n", path, length, data, stat.version, stat.numChildren);
  } else {
    printf("get %s: %s\n", path, zerror(code));
  }
}

static void znodes(zhandle_t *zk) {
  struct Stat stat = {0};
  create(zk, "/c", ZOO_PERSISTENT);
  create(zk, "/c", ZOO_PERSISTENT);
  create(zk, "/c/n-", ZOO_PERSISTENT_SEQUENTIAL);
  create(zk, "/c/container", ZOO_CONTAINER);
  print("create with a TTL",
      zoo_create2_ttl(zk, "/c/ttl", "four", 4, &ZOO_OPEN_ACL_UNSAFE, ZOO_PERSISTENT_WITH_TTL, 3600000, NULL, 0, &stat));
  printf("its length: %d\n", stat.dataLength);
  print("set", zoo_set(zk, "/c", "two", 3, 0));
  print("set again", zoo_set(zk, "/c", "three", 5, 0));
  get(zk, "/c", NULL);
  print("delete the parent", zoo_delete(zk, "/c", -1));
  print("delete a child", zoo_delete(zk, "/c/ttl", 0));
  get(zk, "/c/ttl", NULL);
}

static void multi(zhandle_t *zk, int version) {
  char name[100];
  struct Stat stat;
  zoo_op_t operations[4];
  zoo_op_result_t results[4];
  zoo_create_op_init(&operations[0], "/c/multi", "one", 3, &ZOO_OPEN_ACL_UNSAFE, ZOO_PERSISTENT, name, sizeof name);
  zoo_check_op_init(&operations[1], "/c", version);
  zoo_set_op_init(&operations[2], "/c/multi", "two", 3, 0, &stat);
  zoo_delete_op_init(&operations[3], "/c/container", -1);
  print("multi", zoo_multi(zk, 4, operations, results));
  printf("its results: %d %d %d %d\n", results[0].err, results[1].err, results[2].err, results[3].err);
  get(zk, "/c/multi", NULL);
}

static void pipeline(zhandle_t *zk) {
  enum { COUNT = 100 };
  int versions[COUNT], in_order = 0;
  create(zk, "/c/pipeline", ZOO_PERSISTENT);
  for (int i = 0; i < COUNT; i++) {
    zoo_aset(zk, "/c/pipeline", "x", 1, i, on_stat, &versions[i]);
  }
  for (int i = 0; i < COUNT; i++) {
    sem_wait(&answered);
    in_order += versions[i] == i + 1;
  }
  printf("pipelined writes in order: %d\n", in_order);
}

static void watches(zhandle_t *zk) {
  struct Stat stat;
  struct String_vector children = {0};
  zhandle_t *other = open_session();
  print("exists", zoo_wexists(zk, "/c/member", on_event, NULL, &stat));
  create(other, "/c/member", ZOO_EPHEMERAL);
  print_event();
  print("exists", zoo_wexists(zk, "/c/member", on_event, NULL, &stat));
  printf("its owner is the other session: %d\n", stat.ephemeralOwner == zoo_client_id(other)->client_id);
  print("set", zoo_set(other, "/c/member", "two", 3, -1));
  print_event();
  print("children", zoo_wget_children2(zk, "/c", on_event, NULL, &children, &stat));
  printf("their number: %d\n", children.count);
  deallocate_String_vector(&children);
  print("close", zookeeper_close(other));
  print_event();
  get(zk, "/c/member", NULL);
  get(zk, "/c", on_event);
  print("remove watches", zoo_remove_all_watches(zk, "/c", ZWATCHTYPE_DATA, 0));
}

static void acls(zhandle_t *zk) {
  int code;
  struct Stat stat;
  struct ACL_vector acl = {0};
  zhandle_t *owner = open_session();
  zoo_add_auth(owner, "digest", "ada:secret", strlen("ada:secret"), on_answer, &code);
  sem_wait(&answered);
  print("auth", code);
  print("set the ACL", zoo_set_acl(owner, "/c/multi", 0, &ZOO_CREATOR_ALL_ACL));
  print("get the ACL", zoo_get_acl(owner, "/c/multi", &acl, &stat));
  for (int i = 0; i < acl.count; i++) {
    printf("its entry: %s:%s %d\n", acl.data[i].id.scheme, acl.data[i].id.id, acl.data[i].perms);
  }
  deallocate_ACL_vector(&acl);
  get(zk, "/c/multi", NULL);
  get(owner, "/c/multi", NULL);
  zookeeper_close(owner);
}

int main(int count, char **arguments) {
  hosts = arguments[1];
  sem_init(&connected, 0, 0);
  sem_init(&fired, 0, 0);
  sem_init(&answered, 0, 0);
  zoo_set_debug_level(ZOO_LOG_LEVEL_WARN);
  zhandle_t *zk = open_session();
  printf("timeout: %d\n", zoo_recv_timeout(zk));
  znodes(zk);
  multi(zk, 0);
  multi(zk, 1);
  pipeline(zk);
  watches(zk);
  acls(zk);
  return zookeeper_close(zk) == ZOK ? 0 : 1;
}
