tags:
  - name: leases
    description: TTLs that their holders renew. When a lease expires, its keys are deleted and its locks are released.
  - name: locks
    description: Locks, semaphores and elections.
  - name: watches
    description: The changes of keys and locks.

paths:
  /v1/leases:
    post:
      operationId: grantLease
      tags: [leases]
      summary: Create a lease
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LeaseRequest'}
      responses:
        '201':
          description: The new lease.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseGrant'}
        '409': {$ref: '#/components/responses/WriteConflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/leases/{lease}:
    parameters:
      - $ref: '#/components/parameters/Lease'
    get:
      operationId: getLease
      tags: [leases]
      summary: Show a lease with its keys and locks
      security: [token: [read]]
      responses:
        '200':
          description: The lease.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lease'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has expired or was revoked.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: revokeLease
      tags: [leases]
      summary: Revoke a lease
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: Its keys are deleted, and its locks are released.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RevisionResult'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has already expired or was revoked.}
        '409': {$ref: '#/components/responses/WriteConflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/leases/{lease}/keepalive:
    parameters:
      - $ref: '#/components/parameters/Lease'
    post:
      operationId: renewLease
      tags: [leases]
      summary: Renew a lease
      description: Send this after each third of the TTL.
      security: [token: [write]]
      responses:
        '200':
          description: The TTL starts again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseGrant'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has expired or was revoked.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/locks:
    get:
      operationId: scanLocks
      tags: [locks]
      summary: Read a page of the locks that are held
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockPage'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/locks/{name}:
    parameters:
      - $ref: '#/components/parameters/LockName'
    get:
      operationId: getLock
      tags: [locks]
      summary: Show the holders and the queue of a lock
      security: [token: [read]]
      responses:
        '200':
          description: The lock. A free lock has no holders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lock'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: acquireLock
      tags: [locks]
      summary: Take a lock, or join its queue
      security: [token: [write]]
      parameters:
        - name: wait
          in: query
          description: How long to wait for the lock, up to 50 s. With `ttl`, the wait ends after a third of that.
          schema: {$ref: '#/components/schemas/Duration'}
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockRequest'}
      responses:
        '200':
          description: The lease holds the lock. The response has a `token`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockResult'}
        '202':
          description: The lease is in the queue, and the response has no `token`. Ask again with this lease.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LockResult'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has expired or was revoked.}
        '409':
          $ref: '#/components/responses/Conflict'
          description: |
            No permit is free and `queue` is false, the lock is in use with other `permits`, the lease has too many
            locks, or the session has a later sequence number.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: releaseLock
      tags: [locks]
      summary: Release a lock, or leave its queue
      security: [token: [write]]
      parameters:
        # Repeated here, because generated methods would otherwise take the lease before the name.
        - $ref: '#/components/parameters/LockName'
        - {name: lease, in: query, required: true, schema: {type: string}, description: The lease that holds or waits.}
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: The lease has left the lock.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RevisionResult'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has expired or was revoked.}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The lease neither holds the lock nor waits for it, or the session has a later sequence number.
        default: {$ref: '#/components/responses/Problem'}

  /v1/watch:
    get:
      operationId: watch
      tags: [watches]
      summary: Wait for changes
      description: |
        Give exactly one of `prefix`, `key` and `lock`. With `wait`, the response is one page of events. Without it, the
        response is an endless stream, which most generated clients cannot read.
      security: [token: [read]]
      parameters:
        - {name: prefix, in: query, schema: {type: string}, description: The keys that begin with this text.}
        - {name: key, in: query, schema: {type: string}, description: One key.}
        - {name: lock, in: query, schema: {type: string}, description: One lock.}
        - name: after
          in: query
          description: The id of an earlier event, or the `next` of a page. Without it, the watch starts now.
          schema: {type: string}
        - name: wait
          in: query
          description: How long to wait for the first event, up to 50 s.
          schema: {$ref: '#/components/schemas/Duration'}
        - {name: Last-Event-ID, in: header, schema: {type: string}, description: Overrides `after`.}
      responses:
        '200':
          description: |
            A page, or server-sent events. The data of an event `change` is a `WatchEvent`. An event `progress` only
            brings an id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WatchPage'}
            text/event-stream:
              schema: {type: string}
        '410':
          $ref: '#/components/responses/Gone'
          description: The id is outside the history. Get a new id, and then read the keys again.
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Lease:
      name: lease
      in: path
      required: true
      description: The id of the lease.
      schema: {type: string}
    LockName:
      name: name
      in: path
      required: true
      description: It follows the rules for keys. A lock and a key with the same name are separate things.
      x-with-slashes: true
      schema: {type: string}

  schemas:
    RevisionResult:
      type: object
      required: [revision]
      properties:
        revision: {$ref: '#/components/schemas/Revision'}
    LeaseRequest:
      type: object
      required: [key, ttl]
      properties:
        key:
          type: string
          description: |
            Any key of the lease's unit. A unit has the keys and locks whose names are equal up to the end of the first
            `{tag}`. A name without a tag is its own unit.
        ttl: {$ref: '#/components/schemas/Duration', description: 1 s to 1 day.}
    LeaseGrant:
      type: object
      required: [lease, ttl]
      properties:
        lease: {type: string}
        ttl: {$ref: '#/components/schemas/Duration'}
    Lease:
      type: object
      required: [lease, ttl, left, keyCount, keys, locks]
      properties:
        lease: {type: string}
        ttl: {$ref: '#/components/schemas/Duration'}
        left: {$ref: '#/components/schemas/Duration'}
        keyCount: {type: integer}
        keys: {type: array, items: {type: string}, description: The list is truncated after 1 MiB.}
        locks: {type: array, items: {type: string}}
    LockRequest:
      type: object
      description: Give either `lease`, or `ttl` for a new lease.
      properties:
        lease: {type: string}
        ttl: {$ref: '#/components/schemas/Duration'}
        permits: {type: integer, minimum: 1, maximum: 10000, default: 1, description: The maximum number of concurrent holders.}
        value: {type: string, format: byte, description: Up to 1 KiB that others can read.}
        queue: {type: boolean, default: true, description: Whether to join the queue if no permit is free.}
    LockResult:
      type: object
      required: [lease]
      properties:
        token:
          type: integer
          format: int64
          description: Only if the lease holds the lock. Each holder has a higher token than the one before.
        ahead: {type: integer, description: Only in the queue. The number of holders and waiters before the lease.}
        lease: {type: string}
    LockPage:
      type: object
      required: [items, cursor]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Lock'}
        cursor: {$ref: '#/components/schemas/Cursor'}
    Lock:
      type: object
      required: [name, permits, holders, waiting, queue]
      properties:
        name: {type: string}
        permits: {type: [integer, 'null'], description: Null if the lock is free.}
        holders:
          type: array
          items: {$ref: '#/components/schemas/LockHolder'}
        waiting: {type: integer, description: The length of the whole queue.}
        queue:
          type: array
          items: {$ref: '#/components/schemas/LockWaiter'}
          description: The lists are truncated after 1 MiB.
    LockHolder:
      type: object
      required: [token, lease, value]
      properties:
        token: {type: integer, format: int64}
        lease: {type: string}
        value: {type: string, format: byte}
    LockWaiter:
      type: object
      required: [lease, value]
      properties:
        lease: {type: string}
        value: {type: string, format: byte}
    WatchPage:
      type: object
      required: [events, next]
      properties:
        events:
          type: array
          items: {$ref: '#/components/schemas/WatchEvent'}
        next: {type: string, description: The `after` of the next request.}
    WatchEvent:
      type: object
      description: The changes of one revision.
      required: [revision, changes]
      properties:
        revision: {$ref: '#/components/schemas/Revision'}
        changes:
          type: array
          items: {$ref: '#/components/schemas/Change'}
        transaction: {type: string, format: uuid, description: Only for a batch over several groups.}
        id: {type: string, description: Only in a page. A stream has it in the event's `id` line.}
    Change:
      type: object
      required: [op]
      properties:
        op:
          type: string
          description: |
            - `put` has `key`, `value` and `version`. After an append or an add, the value is the whole value.
            - `delete` has `key` and `reason`.
            - `acquire` has `lock`, `token`, `lease` and `value`.
            - `release` has `lock`, `token`, `lease` and `reason`.
        key: {type: string}
        value: {type: string, format: byte}
        version: {$ref: '#/components/schemas/Version'}
        lock: {type: string}
        token: {type: integer, format: int64}
        lease: {type: string}
        reason: {type: string, description: '`requested`, `expired` or `revoked`.'}
