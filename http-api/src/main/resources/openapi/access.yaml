tags:
  - name: access
    description: Users, their permissions and their tokens.

paths:
  /v1/access:
    get:
      operationId: listNames
      tags: [access]
      summary: List the users
      security: [token: [admin]]
      responses:
        '200':
          description: All users, with their token ids.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NameList'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/access/{name}:
    parameters:
      - $ref: '#/components/parameters/Name'
    put:
      operationId: putName
      tags: [access]
      summary: Create a user, or replace all its permissions
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/NamesAsOf'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Permissions'}
      responses:
        '200':
          description: The name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NameEntry'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeName
      tags: [access]
      summary: Remove a user and its tokens
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/NamesAsOf'
      responses:
        '200':
          description: The user is removed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NameRemoval'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/access/{name}/tokens:
    parameters:
      - $ref: '#/components/parameters/Name'
    post:
      operationId: createToken
      tags: [access]
      summary: Create a token
      security: [token: [admin]]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenRequest'}
      responses:
        '201':
          description: The token. It is shown only once, because the cluster stores only its hash.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewToken'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/access/{name}/s3-keys:
    parameters:
      - $ref: '#/components/parameters/Name'
    post:
      operationId: createS3Key
      tags: [access]
      summary: Create a key for S3 clients
      description: The key is listed and revoked like a token. Only the S3 port accepts it.
      security: [token: [admin]]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenRequest'}
      responses:
        '201':
          description: The key. Its secret is shown only once.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NewS3Key'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/access/{name}/s3-keys/import:
    parameters:
      - $ref: '#/components/parameters/Name'
    post:
      operationId: importS3Key
      tags: [access]
      summary: Give the user an existing key, such as one from MinIO
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/NamesAsOf'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GivenS3Key'}
      responses:
        '201':
          description: The key, without its secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenEntry'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict', description: A key or token has this id.}
        default: {$ref: '#/components/responses/Problem'}

  /v1/access/{name}/tokens/{token}:
    parameters:
      - $ref: '#/components/parameters/Name'
      - {name: token, in: path, required: true, schema: {type: string}, description: The id of the token or S3 key.}
    delete:
      operationId: revokeToken
      tags: [access]
      summary: Revoke a token or an S3 key
      security: [token: [admin]]
      parameters:
        - $ref: '#/components/parameters/NamesAsOf'
      responses:
        '200':
          description: The token is revoked.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenRevocation'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/session:
    get:
      operationId: getCaller
      tags: [access]
      summary: Show the caller's user name and permissions
      security: [token: []]
      responses:
        '200':
          description: The caller.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Caller'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: logIn
      tags: [access]
      summary: Exchange a token for a cookie
      security: [token: []]
      responses:
        '200':
          description: Only this node accepts the cookie, for 12 hours.
          headers:
            Set-Cookie: {required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Caller'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: logOut
      tags: [access]
      summary: Log out, and invalidate the cookie
      security: [token: []]
      responses:
        '200':
          description: The cookie is no longer valid.
          headers:
            Set-Cookie: {required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Caller'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/session/links:
    post:
      operationId: createLoginLink
      tags: [access]
      summary: Exchange a token for a one-time token
      description: The link `/#login?token=TOKEN` logs a browser in to this node's console, without showing it the caller's own token.
      security: [token: []]
      responses:
        '201':
          description: Only this node accepts the token, for one request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoginLink'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    NamesAsOf:
      name: Flotilla-As-Of
      in: header
      description: The `number` of `GET /v1/access`. The request is then safe to retry, and gets 409 if another change has come first.
      schema: {type: integer, format: int64, minimum: 0}
    Name:
      name: name
      in: path
      required: true
      description: The user name of a person or a program.
      schema: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$'}

  schemas:
    Permissions:
      type: object
      properties:
        read: {type: array, items: {type: string}, description: Prefixes of keys and locks. The empty one means all.}
        write: {type: array, items: {type: string}, description: Prefixes that the user may read and change.}
        operate: {type: boolean, description: 'Seeing and changing shards, moves, groups and nodes.'}
        jobs: {type: boolean, description: Running built-in jobs.}
        admin: {type: boolean, description: Everything.}
    NameList:
      type: object
      required: [accessControl, names]
      properties:
        accessControl: {type: boolean, description: Whether the responding node refuses callers without a credential.}
        number: {type: integer, format: int64, description: Increases with each change of users and tokens.}
        names:
          type: array
          items: {$ref: '#/components/schemas/NameEntry'}
    NameEntry:
      type: object
      required: [name, read, write, operate, jobs, admin, tokens]
      properties:
        name: {type: string}
        read: {type: array, items: {type: string}}
        write: {type: array, items: {type: string}}
        operate: {type: boolean}
        jobs: {type: boolean}
        admin: {type: boolean}
        tokens:
          type: array
          items: {$ref: '#/components/schemas/TokenEntry'}
    NameRemoval:
      type: object
      required: [removed]
      properties:
        removed: {type: boolean}
    TokenEntry:
      type: object
      required: [id, expires]
      properties:
        id: {type: string}
        expires: {type: [string, 'null'], format: date-time}
        s3: {type: boolean, description: Whether it is a key for S3 clients.}
    TokenRequest:
      type: object
      properties:
        expires: {$ref: '#/components/schemas/Duration', description: 1 s to 3650 days. The default is never.}
    NewToken:
      type: object
      required: [token, id, expires]
      properties:
        token: {type: string, description: The secret for the header `Authorization`.}
        id: {type: string}
        expires: {type: [string, 'null'], format: date-time}
    NewS3Key:
      type: object
      required: [id, secret, expires]
      properties:
        id: {type: string, description: The access key id.}
        secret: {type: string, description: The secret access key.}
        expires: {type: [string, 'null'], format: date-time}
    GivenS3Key:
      type: object
      required: [id, secret]
      properties:
        id: {type: string, minLength: 3, maxLength: 128, description: The access key id.}
        secret: {type: string, minLength: 16, maxLength: 128, description: The secret access key.}
        expires: {$ref: '#/components/schemas/Duration', description: 1 s to 3650 days. The default is never.}
    TokenRevocation:
      type: object
      required: [revoked]
      properties:
        revoked: {type: boolean}
    LoginLink:
      type: object
      required: [token, ttlMillis]
      properties:
        token: {type: string}
        ttlMillis: {type: integer, format: int64, description: The time within which the token must be used.}
    Caller:
      type: object
      required: [accessControl, name, read, write, operate, jobs, admin]
      properties:
        accessControl: {type: boolean, description: Whether the responding node refuses callers without a credential.}
        anonymous: {type: boolean, description: Whether the caller has sent no credential.}
        name: {type: string, description: "Without access control, it is empty unless the caller has sent a user's token."}
        tokenId: {type: string, description: The id of the token that the caller has sent or logged in with. Empty without one.}
        read: {type: array, items: {type: string}}
        write: {type: array, items: {type: string}}
        operate: {type: boolean}
        jobs: {type: boolean}
        admin: {type: boolean}
