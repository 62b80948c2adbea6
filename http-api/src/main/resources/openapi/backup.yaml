tags:
  - name: backup
    description: Backups, and the steps of `flotilla backup restore`. Each step may be retried, on any node.

paths:
  /v1/backup:
    get:
      operationId: createBackup
      tags: [backup]
      summary: Download a point-in-time backup of all keys, the users, ZooKeeper's tree and etcd's keys
      security: [token: [admin]]
      parameters:
        - name: id
          in: query
          description: Any text. The backup replaces an unfinished one with the same id.
          schema: {type: string}
        - name: parts
          in: query
          description: |
            The parts to add, separated by commas; see `listBackupParts`. `all` stands for the registers and the application's
            state machines.
          schema: {type: string}
        - name: keys-only
          in: query
          description: Must be true if `parts` leaves out any of an application's state machines.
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
                What the backup omits, separated by commas. `files`: the objects and S3 keys of a file store.
                `registers`: the cluster has registers, or cannot list them now.
              schema: {type: string}
          content:
            application/gzip:
              schema: {type: string, format: binary}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore:
    get:
      operationId: getUnfinishedRestore
      tags: [backup]
      summary: Show the backup whose restore is unfinished
      security: [token: [admin]]
      responses:
        '200':
          description: The backup, if there is one.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnfinishedRestore'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}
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
      summary: Add the users and tokens of a backup that are missing from the cluster
      security: [token: [admin]]
      requestBody: {$ref: '#/components/requestBodies/BackupLines'}
      responses:
        '200':
          description: The users are added.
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

  /v1/backup/state:
    get:
      operationId: getBackupState
      tags: [backup]
      summary: Show the last backup, and whether this node awaits a restore
      security: [token: []]
      responses:
        '200':
          description: The state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupState'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: noteBackup
      tags: [backup]
      summary: Record a backup that is verified and stored
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupNote'}
      responses:
        '200':
          description: The state. It keeps a later time that it has.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupState'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/backup/parts:
    get:
      operationId: listBackupParts
      tags: [backup]
      summary: List the parts that the cluster can save and load
      security: [token: [admin]]
      responses:
        '200':
          description: The parts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceParts'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/backup/pins/{pin}:
    parameters:
      - name: pin
        in: path
        required: true
        description: The `id` of a backup with the part `files`.
        schema: {type: string}
    put:
      operationId: renewBackupPin
      tags: [backup]
      summary: Renew the pin that retains all file data
      security: [token: [admin]]
      responses:
        '200':
          description: The pin is renewed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupPin'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: endBackupPin
      tags: [backup]
      summary: Release the pin, so that deleted file data can be reclaimed
      security: [token: [admin]]
      responses:
        '200':
          description: The pin is released.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupPin'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/backup/pieces:
    post:
      operationId: readPieces
      tags: [backup]
      summary: Read pieces of objects
      security: [token: [admin]]
      requestBody:
        description: For each piece, its chunk as eight bytes, and its offset and length as four bytes each. At most 4 MiB in all.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: Their bytes, one after another.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/pieces:
    post:
      operationId: restorePieces
      tags: [backup]
      summary: Store pieces that a load has reported as missing
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/BackupId'
      requestBody:
        description: Pieces as for `readPieces`, each followed by its bytes.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The pieces are stored.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PieceCount'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/part:
    post:
      operationId: restorePart
      tags: [backup]
      summary: Load the next records of a part
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/BackupId'
        - name: name
          in: query
          required: true
          description: The name of the part.
          schema: {type: string}
        - name: after
          in: query
          description: The number of earlier records. For `files`, that of the bucket's earlier versions.
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: last
          in: query
          description: Whether these records end the part, or for `files` the bucket.
          schema: {type: boolean, default: false}
      requestBody:
        description: Lines of the part, about 256 KiB. For `files`, the line of a bucket comes first. Without more lines, the request only returns the position.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The position of the restore.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartPosition'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/raise:
    post:
      operationId: raiseVersions
      tags: [backup]
      summary: Raise the versions of registers or objects, after copies of the data folders were restored
      security: [token: [admin]]
      parameters:
        - name: name
          in: query
          required: true
          description: '`registers`, or from level 8 `files`.'
          schema: {type: string, examples: [registers]}
      responses:
        '200':
          description: The number at which the versions continue.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RevisionResult'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/restore/open:
    post:
      operationId: openAfterRestore
      tags: [backup]
      summary: Open the nodes that await a restore
      security: [token: [admin]]
      responses:
        '200':
          description: The other nodes follow within a second.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupState'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    BackupId:
      name: backup
      in: query
      required: true
      description: Any text that identifies the backup.
      schema: {type: string}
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
    BackupState:
      type: object
      required: [closed, restored]
      properties:
        closed: {type: boolean, description: This node serves no clients until a restore completes.}
        restored: {type: boolean, description: A restore has completed in this cluster.}
        lastBackup: {type: [string, 'null'], format: date-time, description: The last backup that lacks no part except s3-keys.}
        partialBackup:
          type: [object, 'null']
          description: The last backup, if it lacks any part.
          required: [time, lacks]
          properties:
            time: {type: string, format: date-time}
            lacks: {type: array, items: {type: string}}
    UnfinishedRestore:
      type: object
      properties:
        sha256: {type: [string, 'null'], description: The backup whose restore is in progress.}
    BackupNote:
      type: object
      required: [lastBackup]
      properties:
        lastBackup: {type: string, format: date-time}
        lacks: {type: array, maxItems: 1024, items: {type: string}, description: The parts that it has left out.}
    BackupPin:
      type: object
      required: [lifetimeMillis]
      properties:
        lifetimeMillis: {type: integer, format: int64, description: The pin expires after this time without a renewal.}
    ServiceParts:
      type: object
      required: [cluster, parts]
      properties:
        cluster: {type: string}
        parts:
          type: array
          items: {$ref: '#/components/schemas/ServicePart'}
    ServicePart:
      type: object
      required: [name, hasData]
      properties:
        name: {type: string}
        hasData: {type: boolean}
    PartPosition:
      type: object
      required: [records, done, missing]
      properties:
        records: {type: integer, format: int64}
        done: {type: boolean}
        missing: {type: array, items: {type: string, format: byte}, description: 'Pieces to store, before the request is retried.'}
    PieceCount:
      type: object
      required: [pieces]
      properties:
        pieces: {type: integer}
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
        bytes: {type: integer, format: int64, description: 'The uncompressed size of its keys.'}
    Restore:
      type: object
      required: [id, loadedKeys]
      properties:
        id: {type: integer, format: int64}
        loadedKeys: {type: integer, format: int64, description: The number of keys loaded from the start of the backup.}
    RestoredNames:
      type: object
      required: [differing]
      properties:
        differing: {type: array, items: {type: string}, description: The users that exist with other permissions.}
    KeyCount:
      type: object
      required: [keys]
      properties:
        keys: {type: integer, format: int64}
