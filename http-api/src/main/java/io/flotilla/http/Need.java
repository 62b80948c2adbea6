package io.flotilla.http;

import io.flotilla.cluster.access.Permissions;

/** What a caller needs for a route. Routes of keys and jobs also check each key and path, with {@link Caller}. */
enum Need {
  NOTHING, NAME, READ, WRITE, OPERATE, JOBS, ADMIN;

  static Need of(Route route, String method) {
    boolean reads = method.equals("GET");
    return switch (route) {
      case PAGE, PAGE_FILE, LIVEZ, READYZ -> NOTHING;
      case SESSION, METRICS, CLUSTER, NODES, SAMPLES -> NAME;
      case GROUPS, GROUP, NODE -> reads ? NAME : OPERATE;
      case UPGRADE -> reads ? NAME : ADMIN;
      case SCAN, BATCH, WATCH, LOCKS -> READ;
      case KEY, APPEND, LEASES, LEASE, KEEP_ALIVE, LOCK -> reads ? READ : WRITE;
      case TRANSACTIONS, LEADER, MEMBERS, GROUP_PIN, BALANCE, DRAIN, PAUSE, RESUME, REPAIR, SHARDS, MOVE_SHARD, SPLIT_SHARD, MERGE_SHARD, SHARD_PIN,
          MOVES, MOVE -> OPERATE;
      case JOBS, JOB -> JOBS;
      case ACCESS, ACCESS_NAME, TOKENS, TOKEN, RESTORED -> ADMIN;
    };
  }

  boolean isMetBy(Permissions permissions) {
    return permissions.admin() || switch (this) {
      case NOTHING, NAME -> true;
      case READ -> !permissions.read().isEmpty() || !permissions.write().isEmpty();
      case WRITE -> !permissions.write().isEmpty();
      case OPERATE -> permissions.operate();
      case JOBS -> permissions.jobs();
      case ADMIN -> false;
    };
  }
}
