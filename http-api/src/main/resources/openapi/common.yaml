# The description of the REST API. OpenApiDocument joins the files of this folder, and adds the version.
#
# - 'security' names a route's permission. An empty list of permissions means any valid name.
# - Each operation lists its own statuses, and has the 'default' answer for those that any request can get.
# - Generated clients must survive new fields and new states. So no answer forbids further fields, and a list of
#   states that may grow is in a description, not in an 'enum'. The tests still refuse a field that is missing here.
# - Clients get their names from operationIds, tags and schemas. Keep these names once they are released.
#   Add a parameter at the end of its list, because generated methods take them by position.
openapi: 3.1.0
info:
  title: Flotilla
  description: |
    A replicated key-value store with transactions, leases, locks, watches and MapReduce jobs.
    Any node can serve any request.

    - Responses may gain fields in later versions. Requests with unknown fields or query parameters are refused.
    - Every error is a problem document (RFC 9457). Its `outcome` says whether a write may have been applied.
    - Any request may have the header `Flotilla-Path-Checksum`: the CRC-32 of its percent-decoded path, in decimal.
      If a proxy has changed the path, the response is 400.
    - `HEAD` works wherever `GET` does.
servers:
  - url: /
    description: Any node, such as http://127.0.0.1:8080

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: |
        A token from `flotilla access token`. Without access control, it is needed only for `admin`, for objects,
        for jobs on the node's files, and to log in. A client certificate or the cookie from `logIn` can replace it.
        Each operation names the permission that it needs: `read`, `write`, `operate`, `jobs` or `admin`. If it names
        none, any valid token works. `read`, `write` and `jobs` are also checked for each key and path. `admin`
        includes all other permissions.

  parameters:
    Session:
      name: Flotilla-Session
      in: header
      description: |
        A UUID of the client's choice. A request that is retried with the same session and sequence number is applied
        only once, and returns the first response. A session has one request in progress at a time.
      schema: {type: string, format: uuid}
    Sequence:
      name: Flotilla-Sequence
      in: header
      description: One higher for each request of the session. Send it together with `Flotilla-Session`.
      schema: {type: integer, format: int64, minimum: 0}

  headers:
    Location:
      description: The path that shows the resource.
      required: true
      schema: {type: string}

  responses:
    Problem:
      description: |
        A problem that any request can have.

        - 400, 414, 422, 431, 505: the request is malformed. `detail` gives the place and the rule.
        - 401, 403, 429: access control has refused the request. A 403 of the type `quota-exceeded` means a full quota instead.
        - 408, 413, 415: the body is too slow, is too large, or has the wrong type or encoding.
        - 500: a bug. The node's log has the cause.
        - 503: not applied. Retry the request after `Retry-After` seconds.
        - 504: the outcome is unknown. Retry a write only with the same session and sequence number.
      x-statuses: [400, 401, 403, 408, 413, 414, 415, 422, 429, 431, 500, 503, 504, 505]
      headers:
        Retry-After:
          description: Seconds, with 429 and 503.
          schema: {type: integer}
        WWW-Authenticate:
          description: The challenge of RFC 6750, with 401 and 403.
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    NotFound:
      description: Something that the request names does not exist.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Conflict:
      description: The change conflicts with the current state, or with another change.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Gone:
      description: The requested state is no longer known.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    InProgress:
      description: The change has begun and continues. `Location` shows its progress.
      headers:
        Location: {$ref: '#/components/headers/Location'}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Note'}

  schemas:
    Problem:
      type: object
      description: Why a request failed (RFC 9457).
      required: [type, title, status, detail, outcome]
      properties:
        type: {type: string, examples: ['urn:flotilla:problem:bad-request']}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: A human-readable explanation.}
        outcome:
          type: string
          enum: [not-applied, unknown]
          description: With `unknown`, the write may have been applied, or may still be applied later.
        version: {type: integer, format: int64, description: With 412. The key's current version; 0 if it is absent.}
        revision: {type: integer, format: int64, description: With 412. The key's current revision; 0 if it is absent.}
        value: {type: integer, format: int64, description: With 412 of an add. The number that it has found.}
        failedOp: {type: integer, description: With 412 of a batch. The index of the operation.}
        failedCheck: {type: integer, description: With 412 of a batch. The index of the check.}
        border: {type: string, description: With 400 of a batch. The start of a shard inside a checked range.}
        prefix: {type: string, description: With 403 of a full quota. Its prefix.}
        missing:
          type: string
          description: With 404, `route` if the node has no such path, or `table` if the table is unknown or being dropped. With 403, `permission` if the user lacks one.
        check: {$ref: '#/components/schemas/CheckVerdict', description: With 409 of a consistency check that has failed.}
        latestSequence: {type: integer, format: int64, description: With 409. The session's latest sequence number.}
        oldest: {type: integer, format: int64, description: With 410 of a watch. The history's first revision.}
        reasons:
          type: array
          items: {type: string}
          description: With 503 of `/readyz`. Why the node is not ready.
        groupsWithoutLeader:
          type: array
          items: {type: string}
          description: With 503 of `/readyz`. The groups whose replicas on the node know no leader.
        groupsToRepair:
          type: array
          items: {type: string}
          description: With 503 of `/readyz`. The groups whose replicas on the node are lost or damaged, and wait for an operator's repair.
        removed: {type: boolean, description: With 503 of `/readyz`. Whether the node was removed from the cluster. It then never becomes ready.}
    Note:
      type: object
      description: The response to a change that continues, or that is done while its new state cannot be read.
      required: [detail]
      properties:
        detail: {type: string}
    Removal:
      type: object
      required: [id, removed]
      properties:
        id: {type: string}
        removed: {type: boolean}
    Duration:
      type: string
      description: A whole number with one of the units `ms`, `s`, `m`, `h` and `d`.
      pattern: '^[0-9]{1,13}(ms|s|m|h|d)$'
      examples: [30s]
