tags:
  - name: zookeeper-import
    description: >-
      The steps with which `flotilla zk import` and `flotilla backup restore` load ZooKeeper's tree, and `flotilla zk export` reads
      it. Each step may be retried, on any node. The status is 404 if the cluster has no tree.

paths:
  /v1/zookeeper/import:
    get:
      operationId: getTreeImport
      tags: [zookeeper-import]
      summary: Show the latest import, and whether another can begin
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: beginTreeImport
      tags: [zookeeper-import]
      summary: Close an unused tree for sessions, and drop the pages of earlier attempts
      description: >-
        Give all three parameters or none. Without them, a request that a stalled node handles late ends any import that has begun
        since, and closes the tree again.
      security: [token: [admin]]
      parameters:
        - name: attempt
          in: query
          description: The `attempt` of the latest import, plus one.
          schema: {type: integer, format: int64, minimum: 1}
        - name: zxid
          in: query
          description: The `zxid` that was shown with the latest import.
          schema: {type: integer, format: int64, minimum: 0}
        - name: nonce
          in: query
          description: A random number, the same in each retry of the request.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The tree is in use, or a client or another import has used it meanwhile.'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/import/{attempt}:
    parameters:
      - $ref: '#/components/parameters/TreeImportAttempt'
    delete:
      operationId: giveUpTreeImport
      tags: [zookeeper-import]
      summary: Drop the pages, and open the tree as it was before
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The attempt has finished, or is not the latest.'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/import/{attempt}/subtree:
    parameters:
      - $ref: '#/components/parameters/TreeImportAttempt'
    post:
      operationId: beginSubtreeImport
      tags: [zookeeper-import]
      summary: Begin to load a subtree, while clients go on
      description: >-
        The attempt is that of the latest import, plus one. The first znode of its pages must be the target. It is aborted after ten
        minutes without a page.
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SubtreeImportStart'}
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The target exists or has no persistent parent, or another import is in progress.
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/import/{attempt}/znodes:
    parameters:
      - $ref: '#/components/parameters/TreeImportAttempt'
    post:
      operationId: loadZnodes
      tags: [zookeeper-import]
      summary: Load a page of znodes
      description: Send one page at a time, and each parent before its children. A refused page changes nothing.
      security: [token: [admin]]
      parameters:
        - name: after
          in: query
          required: true
          description: How many znodes the earlier pages have.
          schema: {type: integer, format: int64, minimum: 0}
      requestBody:
        description: Lines of znodes, as in a backup. Their sizes may add up to `maxZnodeBytes`.
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The attempt has ended, a page is missing, or the group is full.
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/import/{attempt}/finish:
    parameters:
      - $ref: '#/components/parameters/TreeImportAttempt'
    post:
      operationId: finishTreeImport
      tags: [zookeeper-import]
      summary: Compare the count and the checksum, and open the tree
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TreeImportEnd'}
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409': {$ref: '#/components/responses/Conflict', description: 'The attempt was aborted or has other znodes, or the subtree has no place.'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/restored:
    post:
      operationId: raiseZxid
      tags: [zookeeper-import]
      summary: End all sessions, and raise the zxid, after copies of the data folders were restored
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NextZxid'}
      responses:
        '200': {$ref: '#/components/responses/TreeImport'}
        '409': {$ref: '#/components/responses/Conflict', description: The cluster is below level 8.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/export/{nonce}:
    parameters:
      - name: nonce
        in: path
        required: true
        description: A random number, the same in all requests of an export.
        schema: {type: integer, format: int64, minimum: 0}
    post:
      operationId: readZnodes
      tags: [zookeeper-import]
      summary: Read a page of the znodes of one moment
      description: The request for the first page fixes the moment. It ends that of any other export or backup.
      security: [token: [admin]]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TreeExportPosition'}
      responses:
        '200':
          description: Lines of znodes, as in a backup, each parent before its children. The body is empty after the last page.
          headers:
            Flotilla-Zxid:
              description: The moment. If it differs from that of the first page, begin again.
              schema: {type: integer, format: int64}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '409': {$ref: '#/components/responses/Conflict', description: 'An import has closed the tree, or a znode is too large.'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: endTreeExport
      tags: [zookeeper-import]
      summary: Free the znodes that only the export still needs
      security: [token: [admin]]
      responses:
        '200':
          description: The export has ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TreeExportEnd'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    TreeImportAttempt:
      name: attempt
      in: path
      required: true
      description: The `attempt` from `beginTreeImport` or `beginSubtreeImport`.
      schema: {type: integer, format: int64, minimum: 0}

  responses:
    TreeImport:
      description: The latest import.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/TreeImportState'}

  schemas:
    TreeImportState:
      type: object
      required: [attempt, phase, znodes, checksum, zxid, maxDataBytes, maxZnodeBytes, containerDelayMillis]
      properties:
        attempt: {type: integer, format: int64, description: It counts the attempts. 0 before the first.}
        phase: {type: string, description: '`loading`, `finished`, or `none` if the attempt was aborted or there is none.'}
        znodes: {type: integer, format: int64, description: The number of znodes that the attempt has loaded.}
        checksum: {type: string, description: Of these znodes.}
        zxid: {type: integer, format: int64, description: That of the tree.}
        whyUsed: {type: string, description: Why no import can begin. Missing if the tree is unused.}
        maxDataBytes: {type: integer, format: int64, description: The largest data of a znode.}
        maxZnodeBytes:
          type: integer
          format: int64
          description: The largest size of a znode, which counts its path, its data, its ACL and about 150 bytes.
        maxAnswerBytes: {type: integer, format: int64, description: 'The largest response of this node to a client, such as a list of children.'}
        containerDelayMillis: {type: integer, format: int64, description: This node's `flotilla.zookeeper.container-delay`.}
    SubtreeImportStart:
      type: object
      required: [target, nonce]
      properties:
        target: {type: string, description: The path of the subtree's top znode.}
        nonce: {type: integer, format: int64, description: 'A random number, the same in each retry of the request.'}
    NextZxid:
      type: object
      required: [zxid]
      properties:
        zxid: {type: integer, format: int64, description: 'The tree continues here. If it has reached this zxid, the request changes nothing.'}
    TreeExportPosition:
      type: object
      properties:
        after: {type: string, description: The last path of the previous page. Missing for the first page.}
    TreeExportEnd:
      type: object
      required: [ended]
      properties:
        ended: {type: boolean}
    TreeImportEnd:
      type: object
      required: [znodes, checksum, zxid]
      properties:
        znodes: {type: integer, format: int64, description: The number of znodes that were sent.}
        checksum:
          type: string
          pattern: '^[0-9a-f]{64}$'
          description: The command line computes it from its source. Another client may copy it from the response to its last page.
        zxid: {type: integer, format: int64, description: The tree continues at this zxid or a higher one.}
