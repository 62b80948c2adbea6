tags:
  - name: cluster
    description: The state of the whole cluster, its balance and its upgrades.
  - name: groups
    description: The Raft groups and their members.
  - name: nodes
    description: The nodes and their maintenance.

paths:
  /v1/cluster:
    get:
      operationId: getCluster
      tags: [cluster]
      summary: Show the nodes and the groups
      description: This works even if the group `meta` has no leader.
      security: [token: []]
      responses:
        '200':
          description: The cluster, as the responding node sees it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/cluster/upgrade:
    get:
      operationId: getUpgrade
      tags: [cluster]
      summary: Show the nodes' versions and the cluster's level
      security: [token: []]
      responses:
        '200':
          description: The state of the upgrade.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Upgrade'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: finishUpgrade
      tags: [cluster]
      summary: Raise the cluster's level
      description: Afterwards no node can be downgraded.
      security: [token: [admin]]
      responses:
        '200':
          description: All groups have the new level.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UpgradeResult'}
        '202': {$ref: '#/components/responses/InProgress'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: A node is old, or does not respond.
        default: {$ref: '#/components/responses/Problem'}

  /v1/cluster/recover:
    post:
      operationId: recoverCluster
      tags: [cluster]
      summary: Recover the groups that have lost half of their voters
      description: Works without a leader, and can be retried. Never send it to both halves of a cluster, because that makes two clusters.
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RecoveryRequest'}
      responses:
        '200':
          description: Each group works without the listed nodes, or is unrecoverable.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryResult'}
        '202':
          description: Not done after 50 seconds. The recovery continues only if the request is retried.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecoveryProgress'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: A listed node is reachable, another one is not, or the cluster is at level 1.
        default: {$ref: '#/components/responses/Problem'}

  /v1/registry:
    get:
      operationId: getRegistry
      tags: [cluster]
      summary: Show the registry's number, for the header Flotilla-As-Of
      security: [token: [operate]]
      responses:
        '200':
          description: The number, and the groups that exist at it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Registry'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/balance:
    get:
      operationId: getBalance
      tags: [cluster]
      summary: Show the planned changes
      security: [token: [operate]]
      responses:
        '200':
          description: The plan.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Balance'}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setBalance
      tags: [cluster]
      summary: Enable or disable balancing
      security: [token: [operate]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BalanceRequest'}
      responses:
        '200':
          description: The new plan.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BalanceOrNote'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/cluster/history:
    get:
      operationId: getHistory
      tags: [cluster]
      summary: Show recent elections, moves and failures
      security: [token: []]
      responses:
        '200':
          description: What the reachable nodes have seen since they started, and what this node has gathered for earlier requests.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/History'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/cluster/links:
    get:
      operationId: getLinks
      tags: [cluster]
      summary: Show which nodes talk over a link
      security: [token: []]
      responses:
        '200':
          description: The pairs of reachable nodes of which the first has recently sent to the second.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LinkSurvey'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/top:
    get:
      operationId: getTop
      tags: [cluster]
      summary: Show the busiest clients and key prefixes of the last minute
      description: Adds up all nodes, and needs no leader. With over 100 names in a list, its counts can be too low.
      security: [token: [admin]]
      parameters:
        - name: by
          in: query
          description: What the lists are ordered by.
          schema: {type: string, enum: [requests, bytes], default: requests}
        - name: port
          in: query
          description: Only the requests of this port.
          schema: {type: string, enum: [rest, etcd, zookeeper, s3]}
        - name: limit
          in: query
          description: The maximum number of users, of addresses, of connections and of prefixes.
          schema: {type: integer, minimum: 1, maximum: 100, default: 10}
      responses:
        '200':
          description: In each list, the busiest is first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Top'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups:
    get:
      operationId: listGroups
      tags: [groups]
      summary: List the groups
      security: [token: []]
      responses:
        '200':
          description: All groups, ordered by id.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: addGroup
      tags: [groups]
      summary: Create a group
      security: [token: [operate]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GroupRequest'}
      responses:
        '201':
          description: The group has a leader.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupOrNote'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The group exists, or too few nodes are active and have free capacity.
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups/{group}:
    parameters:
      - $ref: '#/components/parameters/Group'
    get:
      operationId: getGroup
      tags: [groups]
      summary: Show a group
      security: [token: []]
      responses:
        '200':
          description: The group.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Group'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeGroup
      tags: [groups]
      summary: Remove a group
      security: [token: [operate]]
      parameters:
        - name: deleteData
          in: query
          description: Removes the group of a service or of an application, with all its data. This needs the permission `admin`.
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: Its shards have moved away, and the group is removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removal'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The group is `meta` or the last key-value group, or a node still uses it.
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups/{group}/leader:
    parameters:
      - $ref: '#/components/parameters/Group'
    post:
      operationId: transferLeadership
      tags: [groups]
      summary: Make a voter the leader
      security: [token: [operate]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LeaderRequest'}
      responses:
        '200':
          description: The node leads the group.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaderResult'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups/{group}/check:
    parameters:
      - $ref: '#/components/parameters/Group'
    post:
      operationId: beginCheck
      tags: [groups]
      summary: Compare the replicas of a group
      description: |
        Begins a consistency check, or joins the one in progress. It continues without the client.
        A replica that differs from a majority is quarantined.
      security: [token: [admin]]
      responses:
        '202': {$ref: '#/components/responses/CheckRunning'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The check has failed, and `check` says why.
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: followCheck
      tags: [groups]
      summary: Wait for news of a consistency check
      description: |
        Any node responds after about a second, or after up to half a minute if a replica makes no progress.
        If a later check has begun, the response is about that one.
      security: [token: [admin]]
      parameters:
        - name: index
          in: query
          required: true
          description: From the previous response.
          schema: {type: integer, format: int64, minimum: 1}
      responses:
        '200':
          description: The replicas were compared. `outcome` says whether they are equal.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CheckVerdict'}
        '202': {$ref: '#/components/responses/CheckRunning'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The check has failed, and `check` says why.
        default: {$ref: '#/components/responses/Problem'}

  /v1/checks:
    get:
      operationId: listChecks
      tags: [groups]
      summary: Show the last consistency check of each group
      security: [token: []]
      responses:
        '200':
          description: The groups that have been checked. A difference stays until a later check finds the replicas equal.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CheckVerdicts'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups/{group}/members:
    parameters:
      - $ref: '#/components/parameters/Group'
    put:
      operationId: changeMembers
      tags: [groups]
      summary: Choose the members of a group
      description: This pins the group, and replaces a change that is in progress. To cancel one, request the previous members.
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MembersRequest'}
      responses:
        '200':
          description: The membership change is complete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MembersResult'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/groups/{group}/pin:
    parameters:
      - $ref: '#/components/parameters/Group'
    delete:
      operationId: unpinGroup
      tags: [groups]
      summary: Let the cluster choose the members of a group
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: The group is not pinned.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnpinResult'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes:
    get:
      operationId: listNodes
      tags: [nodes]
      summary: List the nodes
      security: [token: []]
      responses:
        '200':
          description: All nodes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/samples:
    get:
      operationId: listSamples
      tags: [nodes]
      summary: Show the load of the last 15 minutes
      security: [token: []]
      parameters:
        - name: after
          in: query
          description: Only the samples after this time, as Unix time in milliseconds.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: One sample for each node and each 5 s.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SampleList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}:
    parameters:
      - $ref: '#/components/parameters/Node'
    get:
      operationId: getNode
      tags: [nodes]
      summary: Show a node
      security: [token: []]
      responses:
        '200':
          description: The node.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Node'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeNode
      tags: [nodes]
      summary: Remove a node
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: The node is removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Removal'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The node still has replicas or chunks, or the file store is unavailable.
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}/drain:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: drainNode
      tags: [nodes]
      summary: Move all replicas away from a node
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
        - name: wait
          in: query
          description: How long to wait until the node is empty. The default and the limit are 50 s.
          schema: {$ref: '#/components/schemas/Duration'}
      responses:
        '200':
          description: The node is empty.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeOrNote'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: Too few nodes or zones would remain, or too little capacity.
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}/pause:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: pauseNode
      tags: [nodes]
      summary: Keep a node's replicas while it is down
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PauseRequest'}
      responses:
        '200':
          description: The node is paused.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}/resume:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: resumeNode
      tags: [nodes]
      summary: End a pause or a drain
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: The node is neither paused nor draining.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NodeOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}/repair:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: repairNode
      tags: [nodes]
      summary: Replace a node's lost and quarantined replicas
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: The new replicas have caught up.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RepairResult'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/log-levels:
    get:
      operationId: getLogLevels
      tags: [nodes]
      summary: Show this node's log levels
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/LogLevelsInForce'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: resetLogLevels
      tags: [nodes]
      summary: End all changes of this node's log levels
      security: [token: [admin]]
      responses:
        '200': {$ref: '#/components/responses/LogLevelsInForce'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/log-levels/{logger}:
    parameters:
      - name: logger
        in: path
        required: true
        description: A name from the log, a package, or `all`.
        schema: {type: string, examples: [io.flotilla.raft]}
    put:
      operationId: setLogLevel
      tags: [nodes]
      summary: Change a log level on this node for a limited time
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogLevelRequest'}
      responses:
        '200': {$ref: '#/components/responses/LogLevelsInForce'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/nodes/{node}/prepare-stop:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: prepareStop
      tags: [nodes]
      summary: Ask whether this node may stop, and keep other nodes from stopping
      description: After a yes, the node counts as stopping for a minute. Any other node than the named one answers 503.
      security: [token: [operate]]
      responses:
        '200':
          description: The answer, which may be no.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StopVerdict'}
        default: {$ref: '#/components/responses/Problem'}
  /v1/reclaim:
    post:
      operationId: reclaimSpace
      tags: [nodes]
      summary: Free the disk space of deleted data on this node
      security: [token: [operate]]
      responses:
        '200':
          description: The space is free.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReclaimResult'}
        '202': {$ref: '#/components/responses/InProgress'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Group: {name: group, in: path, required: true, schema: {type: string, examples: [g1]}}
    Node: {name: node, in: path, required: true, schema: {type: string, examples: [n1]}}
    RegistryAsOf:
      name: Flotilla-As-Of
      in: header
      description: The `number` of `GET /v1/registry`. The request is then safe to retry, and gets 409 if its subject has changed since.
      schema: {type: integer, format: int64, minimum: 0}

  responses:
    LogLevelsInForce:
      description: The levels in force. An embedded node answers 409 instead.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/LogLevels'}
    CheckRunning:
      description: The check is in progress. Follow it at `Location`.
      headers:
        Location: {$ref: '#/components/headers/Location'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/CheckProgress'}

  schemas:
    CheckProgress:
      type: object
      required: [group, index, hashedBytes]
      properties:
        group: {type: string}
        index: {type: integer, format: int64, description: Where in the group's log the replicas are compared.}
        hashedBytes:
          type: object
          description: By node.
          additionalProperties: {type: integer, format: int64}
    CheckVerdict:
      type: object
      required: [group, outcome, index, minority, text, time]
      properties:
        group: {type: string}
        outcome: {type: string, description: '`equal`, `different`, or `failed` if not all replicas could be compared.'}
        index: {type: integer, format: int64, description: Where in the group's log the replicas were compared; 0 if they were not.}
        minority: {type: array, items: {type: string}, description: The nodes that differ from a majority. Empty if no majority agrees.}
        text: {type: string}
        time: {type: string, format: date-time, description: When a node last reached a verdict.}
    CheckVerdicts:
      type: object
      required: [checks]
      properties:
        checks:
          type: array
          items: {$ref: '#/components/schemas/CheckVerdict'}
    Registry:
      type: object
      required: [number, groups, removing]
      properties:
        number: {type: integer, format: int64, description: 'Increases with each change of nodes, groups and shards.'}
        groups:
          type: array
          items: {type: string}
        removing:
          type: array
          description: The removed groups whose data some node has not deleted yet.
          items: {type: string}
    Cluster:
      type: object
      required: [nodes, groups, id]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/ClusterNode'}
        groups:
          type: array
          items: {$ref: '#/components/schemas/Group'}
        id: {type: [string, 'null'], description: Null while the node does not know it.}
        obstaclesToStop:
          type: object
          description: By node, why it must not stop now. A node with an empty list may stop.
          additionalProperties: {type: array, items: {type: string}}
    ClusterNode:
      type: object
      required: [id, address, http, state, groups, shards, neededBy, zone]
      properties:
        id: {type: string}
        address: {type: string, description: Where other nodes and Java clients reach the node.}
        http: {type: [string, 'null'], description: The URL of its REST API.}
        state: {type: string, description: '`up` or `unreachable`.'}
        groups: {type: array, items: {type: string}, description: The groups with a replica on the node.}
        shards: {type: integer, description: The number of shards that these groups serve.}
        neededBy: {type: array, items: {type: string}, description: 'The groups whose writes need the node: for a majority, for room, or for the copies of a chunk.'}
        zone: {type: string, description: Empty if it has none.}
        conditions:
          type: array
          description: What is wrong with a node that runs.
          items: {$ref: '#/components/schemas/NodeCondition'}
        witness: {type: boolean, description: 'True for a witness, which votes but stores no data. Other nodes omit the field.'}
    NodeCondition:
      type: object
      required: [kind, text]
      properties:
        kind: {type: string, description: '`stalled_disk`, `stalled_files_disk`, `stalled_state_machine`, `quarantined_replica`, `full_disk`, `full_store` or `stopping`.'}
        text: {type: string}
        group: {type: [string, 'null'], description: Null if the condition concerns the whole node.}
    Upgrade:
      type: object
      required: [level, highestLevel, finished, next, nodes, groups]
      properties:
        level: {type: [integer, 'null'], description: The cluster's level; null if it is not known.}
        highestLevel: {type: integer, description: The highest level of the responding node.}
        finished: {type: boolean}
        next: {type: [string, 'null'], description: What the operator should do next.}
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeLevel'}
        groups:
          type: array
          items: {$ref: '#/components/schemas/GroupLevel'}
    NodeLevel:
      type: object
      description: The version and the levels are null if the node has not responded.
      required: [id, answered, version, highestLevel, folderLevel]
      properties:
        id: {type: string}
        answered: {type: boolean}
        version: {type: [string, 'null']}
        highestLevel: {type: [integer, 'null']}
        folderLevel: {type: [integer, 'null']}
    GroupLevel:
      type: object
      required: [id, level]
      properties:
        id: {type: string}
        level: {type: [integer, 'null'], description: Null if the group has not responded.}
    UpgradeResult:
      type: object
      required: [level, finished]
      properties:
        level: {type: integer}
        finished: {type: boolean}
    RecoveryRequest:
      type: object
      required: [lost]
      properties:
        lost: {type: array, items: {type: string}, minItems: 1, description: 'All nodes that are gone, each once. An unknown one gets 400.'}
    RecoveryResult:
      type: object
      required: [recovered, unrecoverable]
      properties:
        recovered: {type: array, items: {type: string}, description: The groups that this request has recovered.}
        unrecoverable: {type: array, items: {type: string}}
    RecoveryProgress:
      type: object
      required: [detail, recovering]
      properties:
        detail: {type: string}
        recovering: {type: array, items: {type: string}, description: The groups that this request has begun to recover.}
    BalanceRequest:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean}
    Balance:
      type: object
      required: [enabled, planned, waiting]
      properties:
        enabled: {type: boolean}
        planned:
          type: array
          items: {$ref: '#/components/schemas/BalanceStep'}
        waiting:
          type: array
          items: {$ref: '#/components/schemas/BalanceStep'}
          description: The steps that are in progress or not possible yet.
    BalanceOrNote:
      anyOf: [$ref: '#/components/schemas/Balance', $ref: '#/components/schemas/Note']
    BalanceStep:
      type: object
      required: [subject, change, reason, waitingFor]
      properties:
        subject: {type: string, description: '`node`, `replicas`, `shard` or `leader`.'}
        change: {type: string}
        reason: {type: string}
        waitingFor: {type: [string, 'null']}
    GroupRequest:
      type: object
      required: [id]
      properties:
        id: {type: string, pattern: '^[a-z0-9][a-z0-9-]{0,31}$'}
        replicas:
          type: array
          items: {type: string}
          minItems: 1
          description: The nodes to which the group is pinned. Without this field, the cluster chooses them.
    GroupList:
      type: object
      required: [groups]
      properties:
        groups:
          type: array
          items: {$ref: '#/components/schemas/Group'}
    Group:
      type: object
      required: [id, leader, term, voters, learners, replicas, pinned, kind]
      properties:
        id: {type: string}
        leader: {type: [string, 'null'], description: Null if there is none.}
        term: {type: integer, format: int64}
        voters: {type: array, items: {type: string}}
        learners: {type: array, items: {type: string}}
        replicas:
          type: array
          items: {$ref: '#/components/schemas/Replica'}
          description: Replicas that do not respond are left out.
        pinned: {type: boolean, description: Whether an operator has chosen its members.}
        kind: {type: string, description: '`kv` if it stores keys, `meta`, or the kind of another service.'}
        failover:
          type: string
          description: >-
            Only in a group with a witness and a leader. `ready` if the group survives the loss of its leader. `waiting` if the
            leader has continued without its standby, or if the standby is still catching up.
    GroupOrNote:
      anyOf: [$ref: '#/components/schemas/Group', $ref: '#/components/schemas/Note']
    Replica:
      type: object
      required: [node, role, term, commitIndex, lastApplied, lastIndex, snapshotIndex, memoryBytes, diskBytes]
      properties:
        node: {type: string}
        role:
          type: string
          description: '`follower`, `pre-candidate`, `candidate`, `leader`, `recovering` or `stopped`.'
        term: {type: integer, format: int64}
        commitIndex: {type: integer, format: int64}
        lastApplied: {type: integer, format: int64}
        lastIndex: {type: integer, format: int64}
        snapshotIndex: {type: integer, format: int64}
        memoryBytes:
          type: integer
          format: int64
          description: Its state in the heap.
        diskBytes:
          type: integer
          format: int64
          description: The files of its records on disk, without its log. 0 if all its records are in memory.
    LeaderRequest:
      type: object
      required: [node]
      properties:
        node: {type: string}
    LeaderResult:
      type: object
      required: [id, leader]
      properties:
        id: {type: string}
        leader: {type: string}
    MembersRequest:
      type: object
      required: [voters]
      properties:
        voters: {type: array, items: {type: string}, minItems: 1}
        learners: {type: array, items: {type: string}}
    MembersResult:
      type: object
      required: [id, voters, learners]
      properties:
        id: {type: string}
        voters: {type: array, items: {type: string}}
        learners: {type: array, items: {type: string}}
    UnpinResult:
      type: object
      required: [id, pinned]
      properties:
        id: {type: string}
        pinned: {type: boolean}
    NodeList:
      type: object
      required: [nodes]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/Node'}
    Node:
      type: object
      required: [id, zone, state, replicas, leaders, freeBytes, waiting, heap, disk, expendable, neededBy, reachable]
      properties:
        id: {type: string}
        zone: {type: string, description: Empty if it has none.}
        state: {type: string, description: '`active`, `silent`, `lost`, `paused`, `draining` or `drained`.'}
        replicas: {type: integer}
        leaders: {type: integer}
        freeBytes:
          type: [integer, 'null']
          format: int64
          description: How much more data its disk can take, or its memory if its replicas may not spill. 0 if either is full.
        waiting: {type: array, items: {type: string}, description: Its planned changes that must wait.}
        heap:
          anyOf: [$ref: '#/components/schemas/Heap', type: 'null']
        disk:
          anyOf: [$ref: '#/components/schemas/Disk', type: 'null']
        expendable: {type: boolean, description: Whether `neededBy` is empty.}
        neededBy: {type: array, items: {type: string}, description: 'The groups whose writes need the node: for a majority, for room, or for the copies of a chunk.'}
        reachable: {type: boolean, description: The verdict of the failure detector.}
        chunks:
          type: [integer, 'null']
          format: int64
          description: The number of file chunks that it has. Null if the file store does not respond.
        witness: {type: boolean, description: 'True for a witness, which votes but stores no data. Other nodes omit the field.'}
    NodeOrNote:
      anyOf: [$ref: '#/components/schemas/Node', $ref: '#/components/schemas/Note']
    Heap:
      type: object
      required: [usedBytes, maxBytes]
      properties:
        usedBytes: {type: integer, format: int64}
        maxBytes: {type: integer, format: int64}
    Disk:
      type: object
      required: [freeBytes, totalBytes]
      properties:
        freeBytes: {type: integer, format: int64}
        totalBytes: {type: integer, format: int64}
    SampleList:
      type: object
      required: [nodes]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/NodeSamples'}
    NodeSamples:
      type: object
      required: [id, answered, samples]
      properties:
        id: {type: string}
        answered: {type: boolean, description: The samples of an unreachable node end at its last response.}
        samples:
          type: array
          items: {$ref: '#/components/schemas/Sample'}
    Sample:
      type: object
      required: [timeMillis, requestsPerSecond, p99Millis, heap, disk]
      properties:
        timeMillis: {type: integer, format: int64}
        requestsPerSecond: {type: number, format: double}
        p99Millis: {type: number, format: double}
        heap: {$ref: '#/components/schemas/Heap'}
        disk: {$ref: '#/components/schemas/Disk'}
    PauseRequest:
      type: object
      required: [for]
      properties:
        for: {$ref: '#/components/schemas/Duration', description: 1 s to 30 days.}
    RepairResult:
      type: object
      required: [id, repaired]
      properties:
        id: {type: string}
        repaired: {type: boolean}
    LogLevelRequest:
      type: object
      required: [level]
      properties:
        level: {type: string, description: '`debug`, `info`, `warn` or `error`.', examples: [debug]}
        for: {$ref: '#/components/schemas/Duration', description: 1 s to 1 day. The default is 10 minutes.}
    LogLevels:
      type: object
      required: [id, configured, changes]
      properties:
        id: {type: string}
        configured: {type: string, description: The node's level without any change.}
        changes:
          type: array
          items: {$ref: '#/components/schemas/LogLevelChange'}
    LogLevelChange:
      type: object
      required: [logger, level, until]
      properties:
        logger: {type: string}
        level: {type: string}
        until: {type: string, format: date-time}
    StopVerdict:
      type: object
      required: [id, okToStop, reasons]
      properties:
        id: {type: string}
        okToStop: {type: boolean}
        reasons: {type: array, items: {type: string}, description: Why the node must not stop now.}
    ReclaimResult:
      type: object
      required: [id, reclaimed]
      properties:
        id: {type: string}
        reclaimed: {type: boolean}
    Top:
      type: object
      required: [nodes, silentNodes, unaskedNodes, ports, users, addresses, connections, prefixes]
      properties:
        nodes:
          type: array
          description: The nodes that are counted.
          items: {$ref: '#/components/schemas/TopNode'}
        silentNodes:
          type: array
          description: The nodes that have not responded within two seconds.
          items: {type: string}
        unaskedNodes:
          type: array
          description: All other nodes, until an old cluster has reached level 7.
          items: {type: string}
        ports:
          type: array
          description: The exact total of each port with traffic.
          items: {$ref: '#/components/schemas/TopPort'}
        users:
          type: array
          description: The name is empty for clients without a credential.
          items: {$ref: '#/components/schemas/TopRow'}
        addresses:
          type: array
          description: By the client's IP address.
          items: {$ref: '#/components/schemas/TopRow'}
        connections:
          type: array
          description: By the client's IP address and TCP port.
          items: {$ref: '#/components/schemas/TopRow'}
        prefixes:
          type: array
          description: A key counts for its first segment, and for its first two. A slash or a colon ends a segment.
          items: {$ref: '#/components/schemas/TopRow'}
        throttled:
          type: array
          description: The users whose requests have waited for admission, by their total wait.
          items: {$ref: '#/components/schemas/TopThrottled'}
    TopThrottled:
      type: object
      required: [name, port, requests, refused, waitedMillis]
      properties:
        name: {type: string, description: 'The user, or the IP address of a client without one.'}
        port: {type: string}
        requests: {type: integer, format: int64, description: 'Those that have waited. A ZooKeeper request batch, or a page of an etcd range, counts as one.'}
        refused: {type: integer, format: int64, description: Those of them that were never admitted.}
        waitedMillis: {type: integer, format: int64, description: Of all of them together.}
    TopNode:
      type: object
      required: [id, windowMillis]
      properties:
        id: {type: string}
        windowMillis: {type: integer, format: int64, description: 'The time that is counted: 50 to 60 seconds, or less after a start.'}
    TopPort:
      type: object
      required: [port, requests, bytes]
      properties:
        port: {type: string}
        requests: {type: integer, format: int64}
        bytes: {type: integer, format: int64, description: Of requests and responses.}
    TopRow:
      type: object
      required: [name, port, requests, bytes]
      properties:
        name:
          type: string
          description: Cut after 64 characters. Control characters, and bytes that are not UTF-8, are escaped with a backslash.
        port: {type: string}
        requests: {type: integer, format: int64}
        bytes: {type: integer, format: int64, description: Of requests and responses.}
    LinkSurvey:
      type: object
      required: [pairs]
      properties:
        pairs:
          type: array
          items:
            type: object
            required: [from, to, way]
            properties:
              from: {type: string}
              to: {type: string}
              way: {type: string, enum: [link, remoting], description: How the messages of requests travel. Remoting is slower.}
    History:
      type: object
      required: [nodes, events, complete]
      properties:
        nodes:
          type: array
          items: {$ref: '#/components/schemas/RunningNode'}
        events:
          type: array
          description: The latest 50, the newest first.
          items: {$ref: '#/components/schemas/ClusterEvent'}
        complete: {type: boolean, description: 'False until an old cluster has reached level 7. Only the responding node is asked then.'}
    RunningNode:
      type: object
      required: [id, version, uptimeMillis]
      properties:
        id: {type: string}
        version: {type: string}
        uptimeMillis: {type: integer, format: int64}
    ClusterEvent:
      type: object
      required: [timeMillis, kind, text, seenBy]
      properties:
        timeMillis: {type: integer, format: int64, description: Since 1970.}
        kind: {type: string, description: 'One of start, failure, return, election and move.'}
        text: {type: string}
        seenBy: {type: array, items: {type: string}}
