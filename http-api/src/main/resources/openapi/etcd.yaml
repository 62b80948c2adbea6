tags:
  - name: etcd
    description: >-
      What the console shows of etcd's keys, and the steps with which `flotilla etcd import` and `flotilla backup restore` load them.
      Each step may be retried, on any node. The status is 404 if no node has ever had the etcd port.

paths:
  /v1/etcd:
    get:
      operationId: getEtcdSummary
      tags: [etcd]
      summary: Show the nodes' ports, the revision and the sizes
      security: [token: [admin]]
      responses:
        '200':
          description: The summary.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EtcdSummary'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/keys:
    get:
      operationId: listEtcdKeys
      tags: [etcd]
      summary: List a page of keys, without their values
      security: [token: [admin]]
      parameters:
        - name: prefix
          in: query
          description: Lists only the keys that begin with this text.
          schema: {type: string}
        - name: start
          in: query
          description: The `next` of the previous page.
          schema: {type: string}
        - name: limit
          in: query
          description: The maximum number of keys in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        '200':
          description: The page. It may have fewer keys than the limit, or none, although more follow.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EtcdKeyPage'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/value:
    get:
      operationId: getEtcdValue
      tags: [etcd]
      summary: Read the value of a key
      security: [token: [admin]]
      parameters:
        - name: id
          in: query
          required: true
          description: The key in base64url.
          schema: {type: string}
      responses:
        '200':
          description: The value.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/import:
    get:
      operationId: getEtcdImport
      tags: [etcd]
      summary: Show the latest import, and whether the store is empty
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/import/{attempt}:
    parameters:
      - $ref: '#/components/parameters/EtcdImportAttempt'
    put:
      operationId: beginEtcdImport
      tags: [etcd]
      summary: Close a store without keys and leases, and drop its history and the pages of earlier attempts
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [revision, source]
              properties:
                revision: {type: integer, format: int64, description: The store must still be at this revision.}
                source: {type: string, maxLength: 256, description: Names what is loaded.}
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The store has keys or leases, or has changed.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: giveUpEtcdImport
      tags: [etcd]
      summary: Drop the pages, and open the empty store
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        '409': {$ref: '#/components/responses/Conflict', description: The attempt has finished.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/import/{attempt}/items:
    parameters:
      - $ref: '#/components/parameters/EtcdImportAttempt'
    post:
      operationId: loadEtcdItems
      tags: [etcd]
      summary: Load a page of leases or keys
      description: Send one page at a time, all leases before the keys, and the keys in ascending order. A refused page changes nothing.
      security: [token: [admin]]
      parameters:
        - name: after
          in: query
          required: true
          description: How many items the earlier pages have.
          schema: {type: integer, minimum: 0}
      requestBody:
        description: Lines as in a backup. Keys and values may add up to `maxPageBytes`, and each item counts 64 bytes more.
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The attempt is not the latest, the page is out of order, or the group is full.'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/import/{attempt}/finish:
    parameters:
      - $ref: '#/components/parameters/EtcdImportAttempt'
    post:
      operationId: finishEtcdImport
      tags: [etcd]
      summary: Open the store with what has been loaded
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [items, revision]
              properties:
                items: {type: integer, format: int64, description: How many items all pages have.}
                revision: {type: integer, format: int64, minimum: 0, description: The store continues at this revision or a higher one.}
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The attempt is not the latest, or a page is missing.'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/etcd/restored:
    post:
      operationId: raiseEtcdRevision
      tags: [etcd]
      summary: Raise the revision, and compact the history, after copies of the data folders were restored
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/EtcdImport'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    EtcdImportAttempt:
      name: attempt
      in: path
      required: true
      description: A random number that the client has chosen for this attempt.
      schema: {type: integer, format: int64, minimum: 1}

  responses:
    EtcdImport:
      description: The latest import, and the store.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/EtcdImport'}

  schemas:
    EtcdSummary:
      type: object
      required: [members, revision, compactedRevision, keys, leases, liveBytes, storedBytes, closed]
      properties:
        members:
          type: object
          description: The URL for etcd's clients, by node.
          additionalProperties: {type: string}
        revision: {type: integer, format: int64}
        compactedRevision: {type: integer, format: int64, description: Reads and watchers below this revision fail.}
        keys: {type: integer, format: int64}
        leases: {type: integer, format: int64}
        liveBytes: {type: integer, format: int64, description: Of the current keys and values.}
        storedBytes: {type: integer, format: int64, description: Of all versions that have not been swept.}
        closed: {type: boolean, description: Whether an import or a restore is in progress.}
    EtcdKeyPage:
      type: object
      required: [revision, keys, next]
      properties:
        revision: {type: integer, format: int64}
        keys:
          type: array
          items: {$ref: '#/components/schemas/EtcdKey'}
        next: {type: [string, 'null'], description: Null after the last page.}
    EtcdKey:
      type: object
      required: [key, id, size, version, createRevision, modRevision, lease]
      properties:
        key: {type: string, description: Bytes that are not UTF-8 are replaced.}
        id: {type: string, description: The key in base64url.}
        size: {type: integer, description: Of the value.}
        version: {type: integer, format: int64}
        createRevision: {type: integer, format: int64}
        modRevision: {type: integer, format: int64}
        lease: {type: [string, 'null'], description: 'In hexadecimal, as etcdctl shows it.'}
    EtcdImport:
      type: object
      required: [attempt, source, phase, items, revision, keys, leases, maxPageBytes]
      properties:
        attempt: {type: integer, format: int64, description: 0 before the first import.}
        source: {type: string}
        phase: {type: string, enum: [none, loading, finished]}
        items: {type: integer, format: int64, description: The leases and keys that the attempt has loaded.}
        revision: {type: integer, format: int64}
        keys: {type: integer, format: int64}
        leases: {type: integer, format: int64}
        maxPageBytes: {type: integer, format: int64}
