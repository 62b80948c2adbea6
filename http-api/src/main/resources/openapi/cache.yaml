tags:
  - name: cache
    description: The holds that keep a client's cache linearizable. A write of a held key waits until the hold has ended.

paths:
  /v1/cache/holds/{hold}:
    parameters:
      - name: hold
        in: path
        required: true
        description: A random UUID. Use a new one after each release.
        schema: {type: string, format: uuid}
    post:
      operationId: takeCacheHold
      tags: [cache]
      summary: Begin or renew a hold
      description: |
        Count on 99 % of `ttlMillis` from the moment at which this request was sent. A renewal keeps the cached values
        valid only if its response arrives within the time of the previous one.
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/HeldPrefix'
      responses:
        '200':
          description: Whether all keys of the prefix are held. If not, empty the cache and release the hold.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheHoldResult'}
        default: {$ref: '#/components/responses/Problem'}
    get:
      operationId: awaitCacheHold
      tags: [cache]
      summary: Wait until a writer wants the hold
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/HeldPrefix'
        - name: wait
          in: query
          description: How long to wait, up to 50 s. The wait lasts at least 100 ms.
          schema: {$ref: '#/components/schemas/Duration'}
      responses:
        '200':
          description: If the hold is wanted, empty the cache and release the hold. This request does not renew it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheHoldState'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: releaseCacheHold
      tags: [cache]
      summary: Release a hold
      description: Empty the cache first.
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/HeldPrefix'
      responses:
        '200':
          description: Writers can continue.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CacheHoldRelease'}
        default: {$ref: '#/components/responses/Problem'}

  /v1/cache/keys/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      operationId: getKeyForCache
      tags: [cache]
      summary: Read a value, and learn whether it may be cached
      description: Cache the response only if the request was sent after the hold had been acknowledged.
      security: [token: [read]]
      responses:
        '200':
          description: The value.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Flotilla-Version: {$ref: '#/components/headers/Version'}
            Flotilla-Cacheable: {$ref: '#/components/headers/Cacheable'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404':
          description: The key is absent.
          headers:
            Flotilla-Cacheable: {$ref: '#/components/headers/Cacheable'}
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    HeldPrefix:
      name: prefix
      in: query
      required: true
      description: The held keys begin with this text. It must begin with one of `flotilla.http.cached-prefixes`.
      schema: {type: string}

  headers:
    Cacheable:
      description: False if the key has a lease, because it can then expire without a write.
      required: true
      schema: {type: boolean}

  schemas:
    CacheHoldResult:
      type: object
      required: [held]
      properties:
        held: {type: boolean}
        ttlMillis: {type: integer, format: int64, description: How long the hold lasts. Only if the keys are held.}
        detail: {type: string, description: Why the keys are not held.}
    CacheHoldState:
      type: object
      required: [wanted]
      properties:
        wanted: {type: boolean, description: Also true if the hold has ended.}
    CacheHoldRelease:
      type: object
      required: [released]
      properties:
        released: {type: boolean, description: False if a group has not replied. There the hold expires.}
