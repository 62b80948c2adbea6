tags:
  - name: shards
    description: The key ranges, and their moves between groups.

paths:
  /v1/shards:
    get:
      operationId: listShards
      tags: [shards]
      summary: List the shards
      security: [token: [operate]]
      parameters:
        - {name: key, in: query, schema: {type: string}, description: Only the shard of this key.}
        - name: number
          in: query
          description: The map as it was at this earlier `number`.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The shards, in the order of their keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardMap'}
        '410':
          $ref: '#/components/responses/Gone'
          description: The map has changed 100 times since that number.
        default: {$ref: '#/components/responses/Problem'}

  /v1/shards/{shard}/move:
    parameters:
      - $ref: '#/components/parameters/Shard'
    post:
      operationId: moveShard
      tags: [shards]
      summary: Move a shard to another group, and pin it there
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MoveRequest'}
      responses:
        '200':
          description: The move has finished.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardOrNote'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The shard moves elsewhere, the group has no free capacity or is being removed, or the move was cancelled.
        default: {$ref: '#/components/responses/Problem'}

  /v1/shards/{shard}/split:
    parameters:
      - $ref: '#/components/parameters/Shard'
    post:
      operationId: splitShard
      tags: [shards]
      summary: Split a shard
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SplitRequest'}
      responses:
        '200':
          description: Both shards.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardMapOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/shards/{shard}/merge:
    parameters:
      - $ref: '#/components/parameters/Shard'
    post:
      operationId: mergeShard
      tags: [shards]
      summary: Merge a shard with the next one
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MergeRequest'}
      responses:
        '200':
          description: The merged shard.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The next shard is in another group, or is not the one in `with`.
        default: {$ref: '#/components/responses/Problem'}

  /v1/shards/{shard}/pin:
    parameters:
      - $ref: '#/components/parameters/Shard'
    delete:
      operationId: unpinShard
      tags: [shards]
      summary: Let the cluster choose the group of a shard
      security: [token: [operate]]
      parameters:
        - $ref: '#/components/parameters/RegistryAsOf'
      responses:
        '200':
          description: The shard is not pinned.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShardOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/moves:
    get:
      operationId: listMoves
      tags: [shards]
      summary: List the moves
      security: [token: [operate]]
      responses:
        '200':
          description: The moves in progress, and then the latest ones that have finished.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/moves/{move}:
    parameters:
      - {name: move, in: path, required: true, schema: {type: integer, format: int64, minimum: 1}}
    get:
      operationId: getMove
      tags: [shards]
      summary: Show a move
      security: [token: [operate]]
      responses:
        '200':
          description: The move.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Move'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: cancelMove
      tags: [shards]
      summary: Cancel a move
      security: [token: [operate]]
      responses:
        '200':
          description: The move is cancelled, or is being cancelled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveOrNote'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The move is already committed.
        default: {$ref: '#/components/responses/Problem'}

  /v1/cluster/restored:
    post:
      operationId: raiseRevisions
      tags: [cluster]
      summary: Raise all revisions after the nodes' folders were restored
      description: Otherwise revisions and lock tokens from after the copy would be given out again.
      security: [token: [admin]]
      responses:
        '200':
          description: The revision at which all groups continue.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RevisionResult'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Shard: {name: shard, in: path, required: true, schema: {type: string, examples: [s1]}}

  schemas:
    ShardMap:
      type: object
      required: [number, shards]
      properties:
        number: {type: integer, format: int64, description: Increases with each change of the map.}
        shards:
          type: array
          items: {$ref: '#/components/schemas/Shard'}
    ShardMapOrNote:
      anyOf: [$ref: '#/components/schemas/ShardMap', $ref: '#/components/schemas/Note']
    Shard:
      type: object
      description: '`keys` and `bytes` are estimates for large shards, and null if the group does not respond.'
      required: [id, start, end, group, state, keys, bytes, pinned, move]
      properties:
        id: {type: string}
        start: {type: string, description: The first key (included).}
        end: {type: [string, 'null'], description: The start of the next shard; null for the last one.}
        group: {type: string}
        state: {type: string, description: '`serving` or `moving`.'}
        keys: {type: [integer, 'null'], format: int64}
        bytes: {type: [integer, 'null'], format: int64}
        pinned: {type: boolean, description: Whether an operator has chosen its group.}
        move: {type: [integer, 'null'], format: int64, description: The number of its move in progress.}
    ShardOrNote:
      anyOf: [$ref: '#/components/schemas/Shard', $ref: '#/components/schemas/Note']
    MoveRequest:
      type: object
      required: [group]
      properties:
        group: {type: string}
    SplitRequest:
      type: object
      properties:
        at:
          type: string
          description: |
            The first key of the new shard. The default is in the middle.
            The response is 400 if it is outside the shard, or between keys with the same tag.
    MergeRequest:
      type: object
      properties:
        with: {type: string, description: The id that the next shard must have.}
    MoveList:
      type: object
      required: [moves]
      properties:
        moves:
          type: array
          items: {$ref: '#/components/schemas/Move'}
    Move:
      type: object
      required: [number, shard, from, to, phase, pass, copiedBytes, totalBytes, stallMillis, waitingFor, problem]
      properties:
        number: {type: integer, format: int64}
        shard: {type: string}
        from: {type: string}
        to: {type: string}
        phase:
          type: string
          description: '`waiting`, `copying`, `frozen`, `finishing`, `cancelling`, `done` or `cancelled`.'
        pass: {type: [integer, 'null']}
        copiedBytes: {type: [integer, 'null'], format: int64, description: Null while the new group does not respond.}
        totalBytes: {type: [integer, 'null'], format: int64}
        stallMillis: {type: [integer, 'null'], format: int64, description: How long the shard was frozen.}
        waitingFor: {type: [string, 'null']}
        problem: {type: [string, 'null']}
    MoveOrNote:
      anyOf: [$ref: '#/components/schemas/Move', $ref: '#/components/schemas/Note']
