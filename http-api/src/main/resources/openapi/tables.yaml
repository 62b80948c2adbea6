tags:
  - name: tables
    description: |
      Rows with column families and versions. The table `web` is the keys with the prefix `tables/web/`, and
      permissions are checked for this prefix.

paths:
  /v1/tables:
    get:
      operationId: listTables
      tags: [tables]
      summary: List the tables
      description: It needs the permission `read` for `tables/`.
      security: [token: [read]]
      responses:
        '200':
          description: The tables, ordered by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TableList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/tables/{table}:
    parameters:
      - $ref: '#/components/parameters/Table'
    get:
      operationId: getTable
      tags: [tables]
      summary: Show a table's definition
      security: [token: [read]]
      responses:
        '200': {$ref: '#/components/responses/Table'}
        '404': {$ref: '#/components/responses/NotFound', description: There is no such table.}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putTable
      tags: [tables]
      summary: Create a table, add families, or change their rules
      description: Families and rules that are not named stay. A change takes a second, until all clients use it.
      security: [token: [write]]
      parameters:
        - name: Flotilla-Revision
          in: header
          description: The definition is changed only if it has this `revision`. 0 means that there is no table.
          schema: {type: integer, format: int64, minimum: 0}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TableDefinition'}
      responses:
        '200': {$ref: '#/components/responses/Table', description: The existing table has this definition now.}
        '201':
          description: The table is created.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Table'}
        '404': {$ref: '#/components/responses/NotFound', description: The table is being dropped.}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The table would have over 100 families, or the prefix has other keys.
        '412':
          $ref: '#/components/responses/ConditionFailed'
          description: The definition has another revision.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: dropTable
      tags: [tables]
      summary: Delete a table with all its rows
      description: This takes at least two seconds. After an error or status 202, retry the request.
      security: [token: [write]]
      parameters:
        - name: Flotilla-Incarnation
          in: header
          description: Only the table with this `incarnation` is dropped, and no later one with the same name.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The table is gone. `dropped` is false if the named incarnation was gone already.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TableDropped'}
        '202': {$ref: '#/components/responses/InProgress'}
        '404': {$ref: '#/components/responses/NotFound', description: There is no such table and no incarnation is named.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/tables/{table}/sweep:
    parameters:
      - $ref: '#/components/parameters/Table'
    post:
      operationId: sweepTable
      tags: [tables]
      summary: Drop the garbage of all columns now
      security: [token: [write]]
      responses:
        '200':
          description: The garbage is gone.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TableSwept'}
        '202': {$ref: '#/components/responses/InProgress', description: The sweep continues. Repeat the request to wait.}
        '404': {$ref: '#/components/responses/NoTable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/tables/{table}/rows:
    parameters:
      - $ref: '#/components/parameters/Table'
    get:
      operationId: scanRows
      tags: [tables]
      summary: Read a page of rows
      description: A page may be empty and have a cursor. A row that alone exceeds a page continues on the next one.
      security: [token: [read]]
      parameters:
        - {name: prefix, in: query, description: Only rows that begin with this text., schema: {type: string}}
        - {name: start, in: query, description: The first row., schema: {type: string}}
        - {name: end, in: query, description: The first row after the range., schema: {type: string}}
        - name: limit
          in: query
          description: At most this many rows.
          schema: {type: integer, minimum: 1, maximum: 10000, default: 100}
        - $ref: '#/components/parameters/RowCursor'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Columns'
        - $ref: '#/components/parameters/CellVersions'
        - $ref: '#/components/parameters/CellsFrom'
        - $ref: '#/components/parameters/CellsTo'
        - $ref: '#/components/parameters/WhereColumn'
        - $ref: '#/components/parameters/WhereEquals'
      responses:
        '200':
          description: The rows, ordered by their bytes in UTF-8.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RowPage'}
        '404': {$ref: '#/components/responses/NoTable'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/tables/{table}/rows/{row}:
    parameters:
      - $ref: '#/components/parameters/Table'
      - name: row
        in: path
        required: true
        x-with-slashes: true
        description: 1 to 1,024 bytes of UTF-8 without U+0000 and U+0001. A slash may be sent as `/` or as `%2F`.
        schema: {type: string}
    get:
      operationId: getRow
      tags: [tables]
      summary: Read a row
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/RowCursor'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Columns'
        - $ref: '#/components/parameters/CellVersions'
        - $ref: '#/components/parameters/CellsFrom'
        - $ref: '#/components/parameters/CellsTo'
        - $ref: '#/components/parameters/WhereColumn'
        - $ref: '#/components/parameters/WhereEquals'
      responses:
        '200':
          description: The cells. If there is a cursor, the row continues on the next page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RowPart'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The filter leaves no cell, or the table is unknown or being dropped.
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: mutateRow
      tags: [tables]
      summary: Change a row atomically
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Mutation'}
      responses:
        '200':
          description: One branch is applied.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MutationResult'}
        '404': {$ref: '#/components/responses/NoTable'}
        '409':
          $ref: '#/components/responses/WriteConflict'
          description: An increment has found no number or would exceed 64 bits, or the sequence number is too low.
        '412':
          $ref: '#/components/responses/ConditionFailed'
          description: Nothing is applied. The problem has `failedCheck`.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteRow
      tags: [tables]
      summary: Delete a row
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      responses:
        '200':
          description: The row has no cells now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RowDeleted'}
        '404': {$ref: '#/components/responses/NoTable'}
        '409': {$ref: '#/components/responses/WriteConflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    Table:
      name: table
      in: path
      required: true
      schema: {type: string, pattern: '^[a-z0-9_-]{1,64}$'}
    RowCursor:
      name: cursor
      in: query
      description: From the previous page of the same read.
      schema: {type: string}
    Columns:
      name: columns
      in: query
      description: Only these columns, such as `page:html,links:*`. A final `*` matches the rest.
      schema: {type: string}
    CellVersions:
      name: versions
      in: query
      description: At most this many versions of each column, the newest first.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 1}
    CellsFrom:
      name: from
      in: query
      description: Only versions with this timestamp or a later one.
      schema: {$ref: '#/components/schemas/CellTimestamp'}
    CellsTo:
      name: to
      in: query
      description: Only versions before this timestamp.
      schema: {$ref: '#/components/schemas/CellTimestamp'}
    WhereColumn:
      name: where
      in: query
      description: Only rows in which the newest version of this column has the value `equals`.
      schema: {type: string}
    WhereEquals:
      name: equals
      in: query
      description: The value for `where`, as text.
      schema: {type: string}

  responses:
    Table:
      description: The table.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Table'}
    NoTable:
      description: The table is unknown, or is being dropped.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}

  schemas:
    CellTimestamp:
      type: integer
      format: int64
      description: Microseconds since 1970, from 0 to 2^53.
    ColumnFamily:
      type: object
      description: A version is garbage if its column has `versions` newer ones, or if it is older than `maxAge`.
      properties:
        versions: {type: integer, minimum: 1, maximum: 1000, description: A new family has 1 unless this is given.}
        maxAge:
          type: string
          description: A duration such as `30d`. In a request, `none` removes the rule.
          pattern: '^([0-9]{1,13}(ms|s|m|h|d)|none)$'
    TableDefinition:
      type: object
      required: [families]
      properties:
        families:
          type: object
          description: 1 to 100 families by name. Names follow the rule for tables.
          additionalProperties: {$ref: '#/components/schemas/ColumnFamily'}
    Table:
      type: object
      required: [name, families, state]
      properties:
        name: {type: string}
        families:
          type: object
          additionalProperties: {$ref: '#/components/schemas/ColumnFamily'}
        state: {type: string, description: '`active` or `dropping`.'}
        incarnation: {type: integer, format: int64, description: A later table with this name has a higher one.}
        revision: {type: integer, format: int64, description: Increases with each write of the definition.}
    TableList:
      type: object
      required: [tables]
      properties:
        tables:
          type: array
          items: {$ref: '#/components/schemas/Table'}
    TableDropped:
      type: object
      required: [dropped]
      properties:
        dropped: {type: boolean}
    TableSwept:
      type: object
      required: [swept]
      properties:
        swept: {type: boolean}
    Cell:
      type: object
      required: [column, timestamp, value]
      properties:
        column: {type: string, examples: ['page:html']}
        timestamp: {$ref: '#/components/schemas/CellTimestamp'}
        value: {type: string, format: byte}
    Row:
      type: object
      required: [row, cells]
      properties:
        row: {type: string}
        cells:
          type: array
          description: By column, and newest first.
          items: {$ref: '#/components/schemas/Cell'}
    RowPart:
      type: object
      required: [row, cells, cursor]
      properties:
        row: {type: string}
        cells:
          type: array
          description: By column, and newest first.
          items: {$ref: '#/components/schemas/Cell'}
        cursor: {type: [string, 'null'], description: Null on the last page.}
    RowPage:
      type: object
      required: [rows, cursor]
      properties:
        rows:
          type: array
          items: {$ref: '#/components/schemas/Row'}
        cursor: {type: [string, 'null'], description: Null on the last page.}
    RowDeleted:
      type: object
      required: [deleted]
      properties:
        deleted: {type: boolean, description: False if the row had no cells.}
    Mutation:
      type: object
      description: 1 to 1,000 checks and steps. Give either `then` or `ops`, which means the same.
      properties:
        if:
          type: array
          items: {$ref: '#/components/schemas/ColumnCheck'}
        then:
          type: array
          items: {$ref: '#/components/schemas/MutationStep'}
        else:
          type: array
          description: Applied if a check fails. Without this field, the status is then 412.
          items: {$ref: '#/components/schemas/MutationStep'}
        ops:
          type: array
          items: {$ref: '#/components/schemas/MutationStep'}
    ColumnCheck:
      type: object
      description: Checks the newest version. Give either `value` or `absent`.
      required: [column]
      properties:
        column: {type: string}
        value: {type: string, format: byte}
        absent: {type: boolean}
    MutationStep:
      type: object
      description: |
        - `set` takes `column` and `value`, and optionally `timestamp`.
        - `increment` takes `column`, and optionally `by`.
        - `delete` takes a `column`, optionally with `from` and `to`, or a `family`, or nothing for the whole row.
      required: [op]
      properties:
        op: {type: string, enum: [set, increment, delete]}
        column: {type: string, description: '`FAMILY:QUALIFIER`. The qualifier has at most 1,024 bytes.'}
        value: {type: string, format: byte}
        timestamp: {$ref: '#/components/schemas/CellTimestamp'}
        by: {type: integer, format: int64, description: 1 if it is missing.}
        family: {type: string}
        from: {$ref: '#/components/schemas/CellTimestamp'}
        to: {$ref: '#/components/schemas/CellTimestamp'}
    MutationResult:
      type: object
      required: [branch, results]
      properties:
        branch: {type: string, enum: [then, else]}
        results:
          type: array
          items: {$ref: '#/components/schemas/StepResult'}
    StepResult:
      type: object
      properties:
        timestamp: {$ref: '#/components/schemas/CellTimestamp'}
        number: {type: integer, format: int64, description: The sum of an increment.}
        deleted: {type: boolean, description: Whether a deletion has found a cell.}
