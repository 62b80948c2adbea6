tags:
  - name: operations
    description: Probes, metrics and this description.
  - name: console
    description: The web console's files.

paths:
  /livez:
    get:
      operationId: checkLiveness
      tags: [operations]
      summary: Check that the node needs no restart
      description: The status is 503 if a state machine has hung for 60 stall timeouts, and the disk has not.
      security: []
      parameters:
        - $ref: '#/components/parameters/ProbeTimeout'
      responses:
        '200':
          description: The status is `alive`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}

  /readyz:
    get:
      operationId: checkReadiness
      tags: [operations]
      summary: Check that all replicas and services of the node work
      description: Otherwise the status is 503 with `reasons`, `groupsWithoutLeader`, `groupsToRepair` and `removed`.
      security: []
      parameters:
        - $ref: '#/components/parameters/ProbeTimeout'
      responses:
        '200':
          description: The status is `ready`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}

  /readyz/traffic:
    get:
      operationId: checkReadinessForTraffic
      tags: [operations]
      summary: Check that the node can serve the groups that have a leader
      description: Like `/readyz`, but groups without a leader and lagging learners do not count as long as one group of the node has a leader.
      security: []
      parameters:
        - $ref: '#/components/parameters/ProbeTimeout'
      responses:
        '200':
          description: The status is `ready`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}

  /metrics:
    get:
      operationId: getMetrics
      tags: [operations]
      summary: Read the node's metrics
      security: [token: []]
      responses:
        '200':
          description: The text format of Prometheus.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}

  /v1/openapi.json:
    get:
      operationId: getOpenApi
      tags: [operations]
      summary: Read this description
      security: []
      responses:
        '200':
          description: An OpenAPI 3.1 document.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}

  /:
    get:
      operationId: getConsole
      tags: [console]
      summary: Read the console's page
      security: []
      responses:
        '200':
          description: The page.
          content:
            text/html:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}

  /console/{file}:
    parameters:
      - {name: file, in: path, required: true, schema: {type: string}}
    get:
      operationId: getConsoleFile
      tags: [console]
      summary: Read a file of the console
      security: []
      responses:
        '200':
          description: The file.
          content:
            text/html:
              schema: {type: string}
            text/css:
              schema: {type: string}
            text/javascript:
              schema: {type: string}
            image/svg+xml:
              schema: {type: string}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    ProbeTimeout:
      name: timeout
      in: query
      description: The client's own time limit, which kubectl adds to each URL. It has no effect on the node.
      schema: {type: string}
  schemas:
    Health:
      type: object
      required: [status]
      properties:
        status: {type: string}
