tags:
  - name: zookeeper-import
    description: >-
      The steps with which `flotilla zk import` and `flotilla backup restore` load ZooKeeper's tree. Each step may be retried, on
      any node. The status is 404 if the cluster has no tree.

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
        '409': {$ref: '#/components/responses/Conflict', description: 'The attempt was aborted, or has other znodes.'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    TreeImportAttempt:
      name: attempt
      in: path
      required: true
      description: The `attempt` from `beginTreeImport`.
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
