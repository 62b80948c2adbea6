tags:
  - name: zookeeper
    description: The tree and the sessions of ZooKeeper clients. These routes bypass the ACLs of the tree.

paths:
  /v1/zookeeper/ports:
    get:
      operationId: listZooKeeperPorts
      tags: [zookeeper]
      summary: Ask all nodes for their ZooKeeper ports
      description: It needs no majority.
      security: [token: [admin]]
      responses:
        '200':
          description: The connection string, and what each node has returned.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZooKeeperPorts'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/summary:
    get:
      operationId: getZooKeeperSummary
      tags: [zookeeper]
      summary: Count the znodes and sessions
      security: [token: [admin]]
      responses:
        '200':
          description: The numbers of the tree.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZooKeeperSummary'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The cluster has no tree.
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/znode:
    get:
      operationId: getZnode
      tags: [zookeeper]
      summary: Show the kind, Stat and ACL of a znode
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/ZnodePath'
      responses:
        '200':
          description: The znode, without its data.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Znode'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/data:
    get:
      operationId: getZnodeData
      tags: [zookeeper]
      summary: Read the data of a znode
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/ZnodePath'
      responses:
        '200':
          description: The data. Null data has no bytes.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/children:
    get:
      operationId: listZnodeChildren
      tags: [zookeeper]
      summary: List the children of a znode
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/ZnodePath'
        - {name: start, in: query, schema: {type: string}, description: Leaves out the names before this text.}
        - name: order
          in: query
          description: With `created`, the only page has the oldest children, and `start` is not allowed.
          schema: {type: string, enum: [name, created], default: name}
        - $ref: '#/components/parameters/ZooKeeperLimit'
      responses:
        '200':
          description: A page of children.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZnodeChildren'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/sessions:
    get:
      operationId: listZooKeeperSessions
      tags: [zookeeper]
      summary: List the sessions
      security: [token: [admin]]
      parameters:
        - name: start
          in: query
          description: Leaves out the sessions with a lower id.
          schema: {$ref: '#/components/schemas/ZooKeeperNumber'}
        - $ref: '#/components/parameters/ZooKeeperLimit'
      responses:
        '200':
          description: A page of sessions, the oldest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZooKeeperSessions'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The cluster has no tree.
        default: {$ref: '#/components/responses/Problem'}

  /v1/zookeeper/sessions/{session}:
    parameters:
      - name: session
        in: path
        required: true
        description: The id of the session.
        schema: {$ref: '#/components/schemas/ZooKeeperNumber'}
    get:
      operationId: getZooKeeperSession
      tags: [zookeeper]
      summary: Show a session with its ephemeral znodes
      security: [token: [admin]]
      parameters:
        - {name: start, in: query, schema: {type: string}, description: Leaves out the paths before this text.}
        - $ref: '#/components/parameters/ZooKeeperLimit'
      responses:
        '200':
          description: The session, and a page of its ephemeral znodes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ZooKeeperSession'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    ZnodePath:
      name: path
      in: query
      description: The path of the znode.
      schema: {type: string, default: /}
    ZooKeeperLimit:
      name: limit
      in: query
      description: The maximum number of items in the page. It also ends after 256 KiB of names.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}

  schemas:
    ZooKeeperNumber:
      type: string
      description: The id of a session or a zxid, in hexadecimal as ZooKeeper prints it.
      pattern: '^0x[0-9a-fA-F]{1,16}$'
      examples: ['0x1a']
    ZooKeeperPorts:
      type: object
      required: [connectionString, nodes]
      properties:
        connectionString:
          type: string
          description: The addresses of the nodes that have responded and have the port. Empty if there are none.
          examples: ['10.0.0.1:2181,10.0.0.2:2181']
        nodes:
          type: array
          items: {$ref: '#/components/schemas/ZooKeeperPort'}
    ZooKeeperPort:
      type: object
      required: [id, answered, address]
      properties:
        id: {type: string, description: The node.}
        answered: {type: boolean}
        address: {type: [string, 'null'], description: 'Null if the port is disabled, or if the node has not responded.'}
    ZooKeeperSummary:
      type: object
      required: [zxid, znodes, ephemerals, sessions, bytes]
      properties:
        zxid: {$ref: '#/components/schemas/ZooKeeperNumber'}
        znodes: {type: integer, format: int64}
        ephemerals: {type: integer, format: int64}
        sessions: {type: integer, format: int64}
        bytes: {type: integer, format: int64, description: The approximate memory that each replica needs.}
    Znode:
      type: object
      required: [path, kind, ttlMillis, hasData, stat, acl, aclEntries]
      properties:
        path: {type: string}
        kind: {type: string, description: '`persistent`, `ephemeral`, `container` or `ttl`.'}
        ttlMillis: {type: [integer, 'null'], format: int64, description: Null unless the kind is `ttl`.}
        hasData: {type: boolean, description: False if the data is null.}
        stat: {$ref: '#/components/schemas/ZnodeStat'}
        acl:
          type: array
          items: {$ref: '#/components/schemas/ZnodeAclEntry'}
          description: The first 100 entries.
        aclEntries: {type: integer, description: The number of all entries.}
    ZnodeStat:
      type: object
      required: [czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, dataLength, numChildren]
      properties:
        czxid: {$ref: '#/components/schemas/ZooKeeperNumber'}
        mzxid: {$ref: '#/components/schemas/ZooKeeperNumber'}
        pzxid: {$ref: '#/components/schemas/ZooKeeperNumber'}
        ctime: {type: integer, format: int64, description: Milliseconds since 1970.}
        mtime: {type: integer, format: int64, description: Milliseconds since 1970.}
        version: {type: integer}
        cversion: {type: integer}
        aversion: {type: integer}
        ephemeralOwner: {$ref: '#/components/schemas/ZooKeeperNumber'}
        dataLength: {type: integer}
        numChildren: {type: integer}
    ZnodeAclEntry:
      type: object
      required: [scheme, id, permissions]
      properties:
        scheme: {type: string}
        id: {type: string, description: A digest has `x` in place of the hash of its password.}
        permissions: {type: string, description: 'The letters of create, delete, read, write and admin.', examples: [cdrwa]}
    ZnodeChildren:
      type: object
      required: [children, next]
      properties:
        children:
          type: array
          items: {$ref: '#/components/schemas/ZnodeChild'}
        next: {type: [string, 'null'], description: The `start` of the next page. Null on the last one.}
    ZnodeChild:
      type: object
      required: [name, kind, dataLength, numChildren]
      properties:
        name: {type: string}
        kind: {type: string, description: '`persistent`, `ephemeral`, `container` or `ttl`.'}
        dataLength: {type: integer}
        numChildren: {type: integer}
    ZooKeeperSessions:
      type: object
      required: [sessions, next]
      properties:
        sessions:
          type: array
          items: {$ref: '#/components/schemas/ZooKeeperListedSession'}
        next: {type: [string, 'null'], description: The `start` of the next page. Null on the last one.}
    ZooKeeperListedSession:
      type: object
      required: [id, timeoutMillis, ephemerals, firstEphemeral]
      properties:
        id: {$ref: '#/components/schemas/ZooKeeperNumber'}
        timeoutMillis: {type: integer}
        ephemerals: {type: integer, description: The number of its ephemeral znodes.}
        firstEphemeral: {type: [string, 'null'], description: The first of their paths.}
        address: {type: [string, 'null'], description: "The client's `host:port`. Null if no node reports a connection."}
        node: {type: [string, 'null'], description: The node that the client is connected to.}
    ZooKeeperSession:
      type: object
      required: [id, timeoutMillis, ephemerals, paths, next]
      properties:
        id: {$ref: '#/components/schemas/ZooKeeperNumber'}
        timeoutMillis: {type: integer}
        ephemerals: {type: integer, description: The number of its ephemeral znodes.}
        address: {type: [string, 'null'], description: "The client's `host:port`. Null if no node reports a connection."}
        node: {type: [string, 'null'], description: The node that the client is connected to.}
        paths: {type: array, items: {type: string}, description: 'A page of them, in order.'}
        next: {type: [string, 'null'], description: The `start` of the next page. Null on the last one.}
