tags:
  - name: quotas
    description: Limits for the data under a prefix or in a bucket.

paths:
  /v1/quotas:
    get:
      operationId: listQuotas
      tags: [quotas]
      summary: List the quotas with their use
      security: [token: []]
      responses:
        '200':
          description: All quotas.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QuotaList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/quotas/{prefix}:
    parameters:
      - name: prefix
        in: path
        required: true
        description: A prefix of keys, `etcd://PREFIX` or `s3://BUCKET`, with at most 512 bytes. Encode its slashes.
        schema: {type: string, minLength: 1}
      - name: Flotilla-As-Of
        in: header
        description: The `number` of `GET /v1/quotas`. The request is then safe to retry, and gets 409 if another change has come first.
        schema: {type: integer, format: int64, minimum: 0}
    put:
      operationId: putQuota
      tags: [quotas]
      summary: Create a quota, or change its limits
      description: A limit that is not named stays, and null removes it.
      security: [token: [admin]]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              minProperties: 1
              properties:
                bytes: {type: [integer, 'null'], format: int64, minimum: 0}
                keys: {type: [integer, 'null'], format: int64, minimum: 0}
      responses:
        '200':
          description: The quota is stored. The nodes enforce it as they count its data.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quota'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeQuota
      tags: [quotas]
      summary: Remove a quota
      security: [token: [admin]]
      responses:
        '200':
          description: The quota is removed.
          content:
            application/json:
              schema:
                type: object
                required: [removed]
                properties:
                  removed: {type: boolean}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

components:
  schemas:
    QuotaList:
      type: object
      required: [quotas, number]
      properties:
        quotas:
          type: array
          items: {$ref: '#/components/schemas/Quota'}
        number: {type: integer, format: int64, description: Rises with each change of a quota.}
    Quota:
      type: object
      required: [prefix, limit, used, counted, full]
      properties:
        prefix: {type: string}
        limit:
          type: object
          required: [bytes, keys]
          properties:
            bytes: {type: [integer, 'null'], format: int64}
            keys: {type: [integer, 'null'], format: int64}
        used:
          type: object
          required: [bytes, keys]
          properties:
            bytes: {type: integer, format: int64}
            keys: {type: integer, format: int64}
        counted: {type: boolean, description: 'False while old data is being counted, or a group is silent. `used` is then not exact.'}
        full: {type: boolean, description: Whether this node refuses writes that add data.}
