tags:
  - name: registers
    description: |
      Small values without a leader. They are apart from keys, but need the permissions of the key with the same name.
      They have no sessions: after 504, read the register, or retry the write with the same `version`.

paths:
  /v1/registers:
    get:
      operationId: listRegisters
      tags: [registers]
      summary: List the registers
      description: The list is not linearizable.
      security: [token: [read]]
      responses:
        '200':
          description: The registers that the caller may read.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RegisterList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/registers/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: 1 to 256 bytes of UTF-8. A slash may be sent as `/` or as `%2F`.
        x-with-slashes: true
        schema: {type: string, examples: [active-site]}
    get:
      operationId: getRegister
      tags: [registers]
      summary: Read a register
      security: [token: [read]]
      responses:
        '200':
          description: The value.
          headers:
            Flotilla-Version: {$ref: '#/components/headers/Version', description: The register's version.}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404': {$ref: '#/components/responses/NotFound', description: The register is absent.}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: putRegister
      tags: [registers]
      summary: Write a register
      description: Beyond 10,000 registers, a new one gets 503.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/RegisterVersion'
      requestBody:
        description: Any bytes, at most 1 KiB.
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The value is written.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RegisterPutResult'}
        '412': {$ref: '#/components/responses/ConditionFailed', description: The problem has the current `version`.}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteRegister
      tags: [registers]
      summary: Delete a register
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/RegisterVersion'
      responses:
        '200':
          description: The register is absent now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RegisterDeleteResult'}
        '412': {$ref: '#/components/responses/ConditionFailed', description: The problem has the current `version`.}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    RegisterVersion:
      name: version
      in: query
      description: The register must have this version. With 0, it must be absent.
      schema: {type: integer, format: int64, minimum: 0}

  schemas:
    RegisterPutResult:
      type: object
      required: [version]
      properties:
        version: {type: integer, format: int64, description: The number of writes since the register was created.}
    RegisterDeleteResult:
      type: object
      required: [deleted]
      properties:
        deleted: {type: boolean, description: False if the register was already absent.}
    RegisterList:
      type: object
      required: [names, acceptors, epoch]
      properties:
        names:
          type: array
          items: {type: string}
        acceptors:
          type: array
          items: {type: string}
          description: The nodes that store the registers.
        epoch: {type: integer, format: int64, description: Increases when the acceptors change or deleted names are swept.}
