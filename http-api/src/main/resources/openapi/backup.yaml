tags:
  - name: backup
    description: Backups, and the steps of `flotilla backup restore`. Each step may be repeated, on any node.

paths:
  /v1/backup:
    get:
      operationId: createBackup
      tags: [backup]
      summary: Download all keys of one moment, the names, ZooKeeper's tree and etcd's keys
      security: [token: [admin]]
      parameters:
        - name: id
          in: query
          description: Any text. The backup replaces an unfinished one with the same id.
          schema: {type: string}
        - name: keys-only
          in: query
          description: Must be true if the cluster has groups of an application's state machines, because the file lacks them.
          schema: {type: boolean, default: false}
        - name: without-tree
          in: query
          description: Leaves out ZooKeeper's tree.
          schema: {type: boolean, default: false}
        - name: without-etcd
          in: query
          description: Leaves out etcd's keys.
          schema: {type: boolean, default: false}
      responses:
        '200':
          description: The file. If the backup fails later, the connection breaks.
          headers:
            Flotilla-Left-Out:
              description: |
                What the backup lacks, with commas between. `files`: the objects and S3 keys of a file store.
                `registers`: the cluster has registers, or cannot list them now.
              schema: {type: string}
          content:
            application/gzip:
              schema: {type: string, format: binary}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore:
    post:
      operationId: beginRestore
      tags: [backup]
      summary: Close an empty cluster for a restore, or continue a restore
      security: [token: [admin]]
      parameters:
        - name: continue-only
          in: query
          description: Refuses to begin a new restore.
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupOutline'}
      responses:
        '200':
          description: All groups are closed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Restore'}
        '409': {$ref: '#/components/responses/Conflict', description: The cluster cannot take this backup.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/names:
    post:
      operationId: restoreNames
      tags: [backup]
      summary: Add the names and tokens of a backup that the cluster lacks
      security: [token: [admin]]
      requestBody: {$ref: '#/components/requestBodies/BackupLines'}
      responses:
        '200':
          description: The names are added.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestoredNames'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/{restore}/keys:
    parameters:
      - $ref: '#/components/parameters/Restore'
    post:
      operationId: restoreKeys
      tags: [backup]
      summary: Load keys of the backup
      description: Send the lines after the first `loadedKeys`, in order, one request at a time.
      security: [token: [admin]]
      requestBody: {$ref: '#/components/requestBodies/BackupLines'}
      responses:
        '200':
          description: The keys are loaded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyCount'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/{restore}/finish:
    parameters:
      - $ref: '#/components/parameters/Restore'
    post:
      operationId: finishRestore
      tags: [backup]
      summary: Compare the number of keys, and open the cluster
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyCount'}
      responses:
        '200':
          description: The groups are open, and continue at this revision.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RevisionResult'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Restore:
      name: restore
      in: path
      required: true
      description: The `id` from `beginRestore`.
      schema: {type: integer, format: int64, minimum: 0}

  requestBodies:
    BackupLines:
      description: Whole lines of the unpacked backup. They may have 2 MiB more than twice `flotilla.kv.max-value-size`.
      required: true
      content:
        application/octet-stream:
          schema: {type: string, format: binary}

  schemas:
    BackupOutline:
      type: object
      required: [sha256, time, revision, keys, largestValueBytes]
      properties:
        sha256: {type: string, pattern: '^[0-9a-f]{64}$', description: It identifies the backup.}
        time: {type: string, format: date-time}
        revision: {type: integer, format: int64, description: The highest revision in the backup.}
        keys: {type: integer, format: int64}
        largestValueBytes: {type: integer, format: int64}
        parts:
          type: array
          items: {$ref: '#/components/schemas/BackupPart'}
          description: How the size is spread over the keys, in their order.
    BackupPart:
      type: object
      required: [start, bytes]
      properties:
        start: {type: string, description: Its first key. Empty in the first part.}
        bytes: {type: integer, format: int64, description: 'The room that its keys take, without compression.'}
    Restore:
      type: object
      required: [id, loadedKeys]
      properties:
        id: {type: integer, format: int64}
        loadedKeys: {type: integer, format: int64, description: So many keys from the start of the backup are there.}
    RestoredNames:
      type: object
      required: [differing]
      properties:
        differing: {type: array, items: {type: string}, description: The names that exist with other permissions.}
    KeyCount:
      type: object
      required: [keys]
      properties:
        keys: {type: integer, format: int64}
