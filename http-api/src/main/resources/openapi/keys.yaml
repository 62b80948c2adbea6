tags:
  - name: keys
    description: Keys, their values, and batches over any keys.

paths:
  /v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      operationId: getKey
      tags: [keys]
      summary: Read a value
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
      responses:
        '200':
          description: The value.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Flotilla-Version: {$ref: '#/components/headers/Version'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '304':
          description: The key matches `If-None-Match`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Flotilla-Version: {$ref: '#/components/headers/Version'}
        '404': {$ref: '#/components/responses/NotFound', description: The key is absent.}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putKey
      tags: [keys]
      summary: Write a value
      description: Give at most one of the conditions `version`, `If-Match` and `If-None-Match`.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Version'
        - name: ttl
          in: query
          description: Attaches the key to a new lease with this TTL (1 s to 1 day).
          schema: {$ref: '#/components/schemas/Duration'}
        - name: lease
          in: query
          description: Attaches the key to this lease. With `keep`, it keeps its lease. Not together with `ttl`.
          schema: {type: string}
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200':
          description: The value is written.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PutResult'}
        '404': {$ref: '#/components/responses/NotFound', description: The lease has expired or was revoked.}
        '409': {$ref: '#/components/responses/WriteConflict'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteKey
      tags: [keys]
      summary: Delete a key
      description: Give at most one of the conditions `version`, `If-Match` and `If-None-Match`.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: The key is absent now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeleteResult'}
        '409': {$ref: '#/components/responses/WriteConflict'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/kv/{key}/append:
    parameters:
      - $ref: '#/components/parameters/Key'
    post:
      operationId: appendToKey
      tags: [keys]
      summary: Append bytes to a value
      description: |
        An absent key counts as empty. Give at most one of the conditions `version`, `If-Match` and `If-None-Match`.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200':
          description: The bytes are appended.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AppendResult'}
        '409': {$ref: '#/components/responses/WriteConflict'}
        '412': {$ref: '#/components/responses/ConditionFailed'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/kv/{key}/add:
    parameters:
      - $ref: '#/components/parameters/Key'
    post:
      operationId: addToKey
      tags: [keys]
      summary: Add to a number
      description: The value must be a whole decimal number of 64 bits. An absent key counts as 0. The key keeps its lease.
      security: [token: [write]]
      parameters:
        - name: by
          in: query
          required: true
          description: The amount. A negative one subtracts.
          schema: {type: integer, format: int64, examples: [1]}
        - {name: min, in: query, schema: {type: integer, format: int64}, description: The lowest sum that is accepted.}
        - {name: max, in: query, schema: {type: integer, format: int64}, description: The highest sum that is accepted.}
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: The sum is stored.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AddResult'}
        '409':
          $ref: '#/components/responses/WriteConflict'
          description: |
            The value is not a number, the sum overflows, or the sequence number is outdated.
        '412':
          $ref: '#/components/responses/ConditionFailed'
          description: The sum would pass a bound. The problem has the current `value`.
        default: {$ref: '#/components/responses/Problem'}

  /v1/kv:
    get:
      operationId: scanKeys
      tags: [keys]
      summary: Read a page of keys
      description: The keys are in the order of their bytes. Several pages together are not one snapshot.
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - {name: start, in: query, schema: {type: string}, description: The first key (included).}
        - {name: end, in: query, schema: {type: string}, description: The end of the range (excluded).}
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Consistency'
        - name: delimiter
          in: query
          description: Gives one item with `prefix` for all keys that have this text after the requested prefix.
          schema: {type: string, examples: [/]}
        - name: values
          in: query
          description: With `none`, the items have no values.
          schema: {type: string, enum: [all, none], default: all}
        - name: checkable
          in: query
          description: |
            With `true`, a page ends at the end of its shard at the latest, may be empty, and has a `check`.
            Not together with `delimiter` or `values=none`.
          schema: {type: boolean, default: false}
        - name: reverse
          in: query
          description: With `true`, the same range in descending key order. Not together with `delimiter` or `checkable`.
          schema: {type: boolean, default: false}
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyPage'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: With `checkable`, too many keys in a row are not valid UTF-8.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteKeys
      tags: [keys]
      summary: Delete a page of a key range
      description: |
        Give `prefix`, or both `start` and `end`. Repeat the request with its `cursor` until that is null. Each page is
        atomic, but several pages together are not.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Prefix'
        - {name: start, in: query, schema: {type: string}, description: The first key (included).}
        - {name: end, in: query, schema: {type: string}, description: The end of the range (excluded).}
        - name: limit
          in: query
          description: The maximum number of keys. A page may have fewer, even if more follow.
          schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: One page is deleted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeletedPage'}
        '409':
          $ref: '#/components/responses/WriteConflict'
          description: The sequence number is outdated.
        default: {$ref: '#/components/responses/Problem'}

  /v1/batch:
    post:
      operationId: runBatch
      tags: [keys]
      summary: Apply operations on any keys atomically
      description: A batch that writes needs the permission `write` for those keys.
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Batch'}
      responses:
        '200':
          description: One branch is applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResult'}
        '404': {$ref: '#/components/responses/NotFound', description: A lease has expired or was revoked.}
        '409': {$ref: '#/components/responses/WriteConflict'}
        '412':
          $ref: '#/components/responses/ConditionFailed'
          description: Nothing is applied. The problem has `failedCheck` or `failedOp`.
        default: {$ref: '#/components/responses/Problem'}

  /v1/pipeline:
    post:
      operationId: runPipeline
      tags: [keys]
      summary: Run up to 256 independent operations
      description: |
        The operations run at the same time, in no order. Each has its own access check, and a line that writes needs
        the permission `write`. If the status is not 200, no line has been started, unless the `outcome` is `unknown`.
      security: [token: [read]]
      requestBody:
        required: true
        description: JSON Lines. Each line is a `PipelineOperation`. Blank lines are skipped.
        content:
          application/jsonl:
            schema: {type: string, format: binary}
            x-line: {$ref: '#/components/schemas/PipelineOperation'}
          application/x-ndjson:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: JSON Lines, with one `PipelineResult` for each operation. They are streamed as they finish.
          content:
            application/jsonl:
              schema: {type: string, format: binary}
              x-line: {$ref: '#/components/schemas/PipelineResult'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/transactions:
    get:
      operationId: listTransactions
      tags: [keys]
      summary: List the transactions that have locked keys for a long time
      security: [token: [operate]]
      responses:
        '200':
          description: The undecided transactions, the oldest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TransactionList'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Key:
      name: key
      in: path
      required: true
      description: 1 to 4,096 bytes of UTF-8. A slash may be sent as `/` or as `%2F`.
      x-with-slashes: true
      schema: {type: string, examples: [config/port]}
    Consistency:
      name: consistency
      in: query
      description: |
        - `linearizable` sees every write that was acknowledged before the read began.
        - `lease` sees the same writes and is faster, but relies on the configured limit of clock drift.
        - `stale` returns the value of one replica, which may be old.
      schema: {type: string, enum: [linearizable, lease, stale], default: linearizable}
    Version:
      name: version
      in: query
      description: The key must have this version. With 0, it must be absent.
      schema: {type: integer, format: int64, minimum: 0}
    IfMatch:
      name: If-Match
      in: header
      description: The key must have one of these ETags, each with its quotes. With `*`, it must exist.
      schema: {type: string, examples: ['"17"']}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The key must have none of these ETags, each with its quotes. With `*`, it must be absent.
      schema: {type: string, examples: ['*']}
    Prefix:
      name: prefix
      in: query
      description: Only the names that begin with this text.
      schema: {type: string}
    Limit:
      name: limit
      in: query
      description: The maximum number of items. A page may have fewer, even if more follow.
      schema: {type: integer, minimum: 1, maximum: 10000, default: 100}
    Cursor:
      name: cursor
      in: query
      description: The `cursor` of the previous page. Keep the other parameters.
      schema: {type: string}

  headers:
    ETag:
      description: The key's revision in double quotes.
      required: true
      schema: {type: string}
    Version:
      description: The key's version.
      required: true
      schema: {type: integer, format: int64}

  requestBodies:
    Value:
      description: Any bytes. A value has at most 1 MiB, unless `flotilla.kv.max-value-size` is changed.
      required: true
      content:
        application/octet-stream:
          schema: {type: string, format: binary}

  responses:
    ConditionFailed:
      description: The condition does not hold. The problem has the key's current `version` and `revision`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    WriteConflict:
      description: The session has a later sequence number (`latestSequence`), or a lease has too many keys.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}

  schemas:
    Version:
      type: integer
      format: int64
      description: The number of changes to a key since it was created.
    Revision:
      type: integer
      format: int64
      description: The position of a change in the history of its group. It never decreases for a key.
    Cursor:
      type: [string, 'null']
      description: Repeat the request with this `cursor` for the next page. Null after the last page.
    PutResult:
      type: object
      required: [version, revision]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        lease: {type: string, description: The new lease of a write with `ttl`.}
    AppendResult:
      type: object
      required: [version, revision, length]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        length: {type: integer, format: int64, description: The bytes of the whole value.}
    AddResult:
      type: object
      required: [value, version, revision]
      properties:
        value: {type: integer, format: int64, description: The sum.}
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
    DeleteResult:
      type: object
      required: [deleted, revision]
      properties:
        deleted: {type: boolean, description: False if the key was absent.}
        revision: {$ref: '#/components/schemas/Revision'}
    DeletedPage:
      type: object
      required: [deleted, cursor, revision]
      properties:
        deleted: {type: integer, description: The number of keys. It may be 0 even if there is a cursor.}
        cursor: {$ref: '#/components/schemas/Cursor'}
        revision: {$ref: '#/components/schemas/Revision'}
    KeyPage:
      type: object
      required: [items, cursor]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/KeyItem'}
        cursor: {$ref: '#/components/schemas/Cursor'}
        revision:
          type: integer
          format: int64
          description: The page has all changes of its keys up to this one. Missing with `delimiter` or `values=none`.
        check:
          type: [object, 'null']
          description: |
            With `checkable`. In the `if` of a batch, it asserts that the page is unchanged. An empty `end` means that
            the range has no end. Null if `prefix`, `start` and `end` together allow no key.
          required: [start, end, count, revision]
          properties:
            start: {type: string}
            end: {type: string}
            count: {type: integer}
            revision: {$ref: '#/components/schemas/Revision'}
    KeyItem:
      type: object
      description: |
        A key with its `value`, `version` and `revision`. With `delimiter` or `values=none`, it also has `length`,
        `createdRevision` and `lease`. An item that stands for all keys below a delimiter has only `prefix`.
      properties:
        key: {type: string}
        keyBytes: {type: string, format: byte, description: The exact key. Only a key that is not UTF-8 has it.}
        value: {type: [string, 'null'], format: byte, description: Null with `values=none`.}
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        length: {type: integer, format: int64}
        createdRevision: {$ref: '#/components/schemas/Revision'}
        lease: {type: [string, 'null']}
        prefix: {type: string}
    Batch:
      type: object
      description: |
        1 to 1,000 checks and operations. The checks see the state before the batch. If all hold, the operations in
        `then` are applied in order, and otherwise those in `else`. Without `else`, the status is then 412.
        Give either `then` or `ops`, which is another name for it.
      properties:
        if:
          type: array
          items: {$ref: '#/components/schemas/Check'}
        then:
          type: array
          items: {$ref: '#/components/schemas/Operation'}
        else:
          type: array
          items: {$ref: '#/components/schemas/Operation'}
      # Not among the properties, because some generated clients would send an empty list beside 'then'.
      patternProperties:
        '^ops$':
          type: array
          items: {$ref: '#/components/schemas/Operation'}
    Check:
      type: object
      description: |
        A check has one of these forms:

        - `key`, and one of `version`, `revision`, `value` and `absent`.
        - `lock` and `token`: this token holds the lock now.
        - `prefix`, `count` and `revision`: the range has that many keys, and none is newer than that revision.
          `start` and an optional `end` may replace `prefix`.
      properties:
        key: {type: string}
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        value: {type: string, format: byte}
        absent: {type: boolean, description: Must be true.}
        lock: {type: string}
        token: {type: integer, format: int64}
        prefix: {type: string}
        start: {type: string}
        end: {type: string}
        count: {type: integer, minimum: 0, maximum: 10000}
    Operation:
      type: object
      description: |
        A `put` or an `append` needs a `value`. A write may have one condition, `version` or `revision`.
        A `put` may have either `ttl` or `lease`. An `add` needs `by`, and may have `min` and `max`, but no condition.
      required: [op, key]
      properties:
        op: {type: string, enum: [put, append, add, delete, get]}
        key: {type: string}
        value: {type: string, format: byte}
        by: {type: integer, format: int64}
        min: {type: integer, format: int64}
        max: {type: integer, format: int64}
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        ttl: {$ref: '#/components/schemas/Duration'}
        lease: {type: string, description: The id of a lease or `keep`.}
    BatchResult:
      type: object
      required: [branch, results]
      properties:
        branch: {type: string, enum: [then, else]}
        results:
          type: array
          items: {$ref: '#/components/schemas/OperationResult'}
          description: One for each operation of the branch, in order.
    OperationResult:
      type: object
      description: |
        A `get` has `value`, `version` and `revision`. A `put` or an `append` has `version`, `revision` and `length`.
        An `add` has `value`, `version` and `revision`.
        A `delete` has `deleted` and `revision`. The writes of a batch over several groups have no `revision`.
      properties:
        value:
          description: For a `get`, a string in base64, or null if the key is absent. For an `add`, the sum as a number.
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        length: {type: integer, format: int64}
        lease: {type: string, description: The new lease of a `put` with `ttl`.}
        deleted: {type: boolean}
    PipelineOperation:
      type: object
      description: |
        An `Operation` of a batch. A write may also have `session` and `sequence`, which mean the same as the headers
        `Flotilla-Session` and `Flotilla-Sequence`. A `get` may have `consistency`.
      required: [op, key]
      properties:
        op: {type: string, enum: [put, append, add, delete, get]}
        key: {type: string}
        value: {type: string, format: byte}
        by: {type: integer, format: int64}
        min: {type: integer, format: int64}
        max: {type: integer, format: int64}
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        ttl: {$ref: '#/components/schemas/Duration'}
        lease: {type: string, description: The id of a lease or `keep`.}
        session: {type: string, format: uuid}
        sequence: {type: integer, format: int64, minimum: 0}
        consistency: {type: string, enum: [linearizable, lease, stale]}
    PipelineResult:
      type: object
      description: The status and the fields of the response to the single request. An error has those of a `Problem`.
      required: [index, status]
      properties:
        index: {type: integer, description: The position of the operation. The first is 0. Blank lines do not count.}
        status: {type: integer}
        value:
          description: For a `get`, a string in base64. For an `add`, a number.
        version: {$ref: '#/components/schemas/Version'}
        revision: {$ref: '#/components/schemas/Revision'}
        length: {type: integer, format: int64}
        lease: {type: string, description: The new lease of a `put` with `ttl`.}
        deleted: {type: boolean}
        type: {type: string}
        title: {type: string}
        detail: {type: string}
        outcome: {type: string, enum: [not-applied, unknown]}
        latestSequence: {type: integer, format: int64}
        missing: {type: string, description: With 403. `permission` if the user lacks one.}
        retryAfter: {type: integer, description: With 503. Seconds.}
    TransactionList:
      type: object
      required: [transactions, silentGroups]
      properties:
        transactions:
          type: array
          items: {$ref: '#/components/schemas/Transaction'}
        silentGroups: {type: array, items: {type: string}, description: The groups that did not respond.}
    Transaction:
      type: object
      required: [id, ageMillis, keys, groups, waitingFor]
      properties:
        id: {type: string, format: uuid}
        ageMillis: {type: integer, format: int64}
        keys: {type: array, items: {type: string}, description: At most ten from each group.}
        groups: {type: array, items: {type: string}}
        waitingFor: {type: array, items: {type: string}, description: Its groups that did not respond.}
