tags:
  - name: files
    description: The state of the file store, and its objects as the console uses them. Programs use the S3 port.

paths:
  /v1/files:
    get:
      operationId: getFileStatus
      tags: [files]
      summary: Show the file store on all nodes
      security: [token: [operate]]
      responses:
        '200':
          description: The totals, and the part of each node.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FileStatus'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The file store is disabled on this node.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/check:
    post:
      operationId: beginFileCheck
      tags: [files]
      summary: Let all nodes read and repair their copies now
      description: The check is complete when no report in `GET /v1/files` says `checking`.
      security: [token: [operate]]
      responses:
        '200':
          description: Each node with a report has begun.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FileStatus'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The file store is disabled on this node.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/damaged:
    get:
      operationId: listDamagedObjects
      tags: [files]
      summary: List the objects that have lost data
      description: It has only the damage that reads, scrubbing or a check have found.
      security: [token: [operate]]
      responses:
        '200':
          description: The first 1,000 objects.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DamagedObjects'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The file store is disabled on this node.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets:
    get:
      operationId: listBuckets
      tags: [files]
      summary: List the buckets in which the caller has a permission
      security: [token: [read]]
      responses:
        '200':
          description: The buckets, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BucketList'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The file store is disabled on this node.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}:
    get:
      operationId: listBucketFolder
      tags: [files]
      summary: List a folder of a bucket
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - name: prefix
          in: query
          description: The key prefix. The caller must be permitted to read all of them.
          schema: {type: string}
        - name: after
          in: query
          description: The `next` of the page before.
          schema: {type: string}
        - name: limit
          in: query
          description: The maximum number of folders and objects in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        '200':
          description: One page, in the order of UTF-8 bytes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BucketFolder'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The bucket does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/deleted:
    get:
      operationId: listDeletedObjects
      tags: [files]
      summary: List the objects in a folder whose current version is a delete marker
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - name: prefix
          in: query
          description: The key prefix. The caller needs read permission for all of it.
          schema: {type: string}
        - name: after
          in: query
          description: The `next` of the previous page.
          schema: {type: string}
        - name: limit
          in: query
          description: How many versions to scan in the folder, and how many in its subfolders. A page can be empty and still have a `next`.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        '200':
          description: One page. The folder's own objects come first, and then the subfolders that contain such objects, each once.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BucketFolder'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The bucket does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/settings:
    get:
      operationId: getBucketSettings
      tags: [files]
      summary: Show a bucket's versioning, public access and object lock
      description: The caller needs a permission for any prefix in the bucket.
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
      responses:
        '200':
          description: The settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BucketSettings'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The bucket does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/versions:
    get:
      operationId: listObjectVersions
      tags: [files]
      summary: List the versions of an object
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - name: after
          in: query
          description: The `next` of the previous page.
          schema: {type: string}
        - name: limit
          in: query
          description: The maximum number of versions.
          schema: {type: integer, minimum: 1, maximum: 100, default: 100}
      responses:
        '200':
          description: One page, newest first. It is empty if the key has no versions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ObjectVersionPage'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The bucket does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: restoreObjectVersion
      tags: [files]
      summary: Restore an old version by copying it to a new current version
      description: The copy has the old version's data, headers and tags, but not its retention or legal hold.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - name: version
          in: query
          required: true
          description: The id of the version to restore.
          schema: {type: string}
        - name: etag
          in: query
          description: The ETag of the current version. Without it, the object must be deleted.
          schema: {type: string}
      responses:
        '200':
          description: The new current version.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestoredVersion'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The version is missing or a delete marker, the object with that ETag was deleted, or the file store is disabled.
        '409':
          $ref: '#/components/responses/Problem'
          description: Versioning is not enabled, or the old version was removed during the request.
        '412':
          $ref: '#/components/responses/Problem'
          description: The current version does not match `etag`.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/object:
    get:
      operationId: getObjectDetails
      tags: [files]
      summary: Show the size, ETag, headers, tags and lock of an object
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - $ref: '#/components/parameters/ObjectVersion'
      responses:
        '200':
          description: The object metadata.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ObjectDetails'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The object does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: deleteObject
      tags: [files]
      summary: Delete an object
      description: An identical re-upload can have the same ETag, so a delayed request can delete it.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - name: etag
          in: query
          required: true
          description: The ETag that the object must have.
          schema: {type: string}
      responses:
        '200':
          description: The object is deleted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ObjectDeletion'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The object does not exist, or the file store is disabled.
        '412':
          $ref: '#/components/responses/Problem'
          description: The object has another ETag.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/content:
    get:
      operationId: getObjectContent
      tags: [files]
      summary: Download an object
      security: [token: [read]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - $ref: '#/components/parameters/ObjectVersion'
        - name: etag
          in: query
          description: The ETag that the object must have.
          schema: {type: string}
        - name: limit
          in: query
          description: At most this many of the first bytes.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        '200':
          description: The object data. If part of a large object cannot be read, the connection breaks.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The object does not exist, or the file store is disabled.
        '412':
          $ref: '#/components/responses/Problem'
          description: The object has another ETag.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/uploads:
    post:
      operationId: beginUpload
      tags: [files]
      summary: Start a multipart upload
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/ObjectKey'
        - name: type
          in: query
          description: The content type of the object.
          schema: {type: string}
      responses:
        '200':
          description: The upload has begun.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BegunUpload'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The bucket does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}

  /v1/files/buckets/{bucket}/uploads/{upload}:
    put:
      operationId: putUploadPart
      tags: [files]
      summary: Store a part of an upload
      description: Each part has 5 MiB. The last one may be smaller.
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/Upload'
        - $ref: '#/components/parameters/ObjectKey'
        - name: part
          in: query
          required: true
          description: The number of the part.
          schema: {type: integer, minimum: 1, maximum: 1000}
      requestBody:
        description: Exactly `partBytes` bytes. The last part may have fewer.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The ETag of the part.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoredTag'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The upload does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: completeUpload
      tags: [files]
      summary: Complete an upload
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/Upload'
        - $ref: '#/components/parameters/ObjectKey'
        - name: etag
          in: query
          description: The ETag of the object to replace. Without it, no object may exist.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UploadCompletion'}
      responses:
        '200':
          description: The ETag of the object.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoredTag'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The upload does not exist, or the file store is disabled.
        '412':
          $ref: '#/components/responses/Problem'
          description: An object exists, or has another ETag.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: abortUpload
      tags: [files]
      summary: Abort an upload, and delete its parts
      security: [token: [write]]
      parameters:
        - $ref: '#/components/parameters/Bucket'
        - $ref: '#/components/parameters/Upload'
        - $ref: '#/components/parameters/ObjectKey'
      responses:
        '200':
          description: The upload is aborted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AbortedUpload'}
        '404':
          $ref: '#/components/responses/NotFound'
          description: The upload does not exist, or the file store is disabled.
        default: {$ref: '#/components/responses/Problem'}

components:
  parameters:
    ObjectKey:
      name: key
      in: query
      required: true
      description: At most 1,024 bytes of UTF-8.
      schema: {type: string}
    ObjectVersion:
      name: version
      in: query
      description: A version id. The default is the current version.
      schema: {type: string}
    Upload:
      name: upload
      in: path
      required: true
      description: The id of the upload.
      schema: {type: string}
    Bucket:
      name: bucket
      in: path
      required: true
      description: The name of the bucket.
      schema: {type: string}

  schemas:
    FileStatus:
      type: object
      required: [buckets, objects, objectBytes, uploads, chunks, liveBytes, chainSize, shortChains, nodes]
      properties:
        buckets: {type: integer, format: int64}
        objects: {type: integer, format: int64}
        objectBytes: {type: integer, format: int64, description: The sum of the sizes of all objects.}
        uploads: {type: integer, format: int64, description: Multipart uploads in progress.}
        chunks: {type: integer, format: int64}
        liveBytes: {type: integer, format: int64, description: File data that is referenced or pinned. Shared data counts once.}
        chainSize: {type: integer, description: The copies that a chunk should have.}
        shortChains: {type: integer, format: int64, description: Chunks with fewer members. An unreachable node is still a member.}
        nodes:
          type: array
          items: {$ref: '#/components/schemas/FileNode'}
    FileNode:
      type: object
      required: [id, state, incarnation, chunks, liveBytes, capacityBytes, full, report]
      properties:
        id: {type: string}
        state: {type: string, description: 'One of active, paused, draining and lost.'}
        incarnation: {type: string, description: It changes with each start of the node. A restart abandons a check.}
        chunks: {type: integer, format: int64, description: The chunks in whose chain the node is.}
        liveBytes: {type: integer, format: int64}
        capacityBytes: {type: integer, format: int64, description: The size of its disk.}
        full: {type: boolean, description: Whether it refuses new chunks.}
        report: {$ref: '#/components/schemas/FileNodeReport'}
    FileNodeReport:
      type: [object, 'null']
      description: Null if the node has not responded.
      required: [knownPorts, freeBytes, files, storedBytes, pendingCopies, copiedBytes, damagedBlocks, unreadablePieces,
        sinceRoundMillis, checking, chunksToScrub, sinceScrubMillis]
      properties:
        knownPorts: {type: array, items: {type: string}, description: The nodes whose chunk ports it knows.}
        freeBytes: {type: integer, format: int64}
        files: {type: integer, format: int64, description: The chunks on its disk.}
        storedBytes: {type: integer, format: int64, description: 'Their size, with dead pieces.'}
        pendingCopies: {type: integer, format: int64, description: The chunks that it must still rebuild.}
        copiedBytes: {type: integer, format: int64, description: Written to rebuild chunks since its start.}
        damagedBlocks: {type: integer, format: int64, description: Found on its disk since its start.}
        unreadablePieces: {type: integer, format: int64, description: Pieces for which it finds no good copy.}
        sinceRoundMillis: {type: integer, format: int64, description: Since its last round ended.}
        checking: {type: boolean, description: 'Whether a check is running, or damage awaits its first repair.'}
        chunksToScrub: {type: integer, format: int64, description: What the current pass must still read.}
        sinceScrubMillis: {type: integer, format: int64, description: Since its last pass ended.}
    DamagedObjects:
      type: object
      required: [objects, more]
      properties:
        objects:
          type: array
          items: {$ref: '#/components/schemas/DamagedObject'}
        more: {type: boolean, description: Whether the list may be incomplete.}
    DamagedObject:
      type: object
      required: [bucket, key]
      properties:
        bucket: {type: string}
        key: {type: string}
    BucketList:
      type: object
      required: [buckets]
      properties:
        buckets:
          type: array
          items: {$ref: '#/components/schemas/BucketInfo'}
    BucketInfo:
      type: object
      required: [name, createdMillis]
      properties:
        name: {type: string}
        createdMillis: {type: integer, format: int64, description: Since 1970.}
    BucketFolder:
      type: object
      required: [folders, objects, next]
      properties:
        folders: {type: array, items: {type: string}, description: Whole prefixes that end with a slash.}
        objects:
          type: array
          items: {$ref: '#/components/schemas/ListedObject'}
        next: {type: [string, 'null'], description: Null on the last page.}
    ListedObject:
      type: object
      required: [key, sizeBytes, modifiedMillis]
      properties:
        key: {type: string}
        sizeBytes: {type: integer, format: int64}
        modifiedMillis: {type: integer, format: int64, description: Since 1970.}
    ObjectDetails:
      type: object
      required: [key, sizeBytes, modifiedMillis, etag, pieces, checksums, headers, version, tags, retention, legalHold]
      properties:
        key: {type: string}
        sizeBytes: {type: integer, format: int64}
        modifiedMillis: {type: integer, format: int64, description: Since 1970.}
        etag: {type: string, description: Without quotation marks.}
        pieces: {type: integer}
        checksums: {type: object, additionalProperties: {type: string}, description: By algorithm.}
        headers: {type: object, additionalProperties: {type: string}, description: The stored headers.}
        version: {type: [string, 'null'], description: The version id. Null if versioning was never enabled.}
        tags: {type: object, additionalProperties: {type: string}}
        retention: {$ref: '#/components/schemas/ObjectRetention'}
        legalHold: {type: boolean}
    ObjectRetention:
      type: [object, 'null']
      required: [mode, untilMillis]
      properties:
        mode: {type: string, description: GOVERNANCE or COMPLIANCE.}
        untilMillis: {type: integer, format: int64, description: Unix time. It can be in the past.}
    BucketSettings:
      type: object
      required: [versioning, publicRead, objectLock, defaultRetention]
      properties:
        versioning: {type: string, description: 'One of off, enabled and suspended.'}
        publicRead: {type: boolean, description: Whether a policy lets anyone read or list some objects.}
        objectLock: {type: boolean}
        defaultRetention: {$ref: '#/components/schemas/BucketRetention'}
    BucketRetention:
      type: [object, 'null']
      description: The retention of each new version that has none of its own. Either `days` or `years` is 0.
      required: [mode, days, years]
      properties:
        mode: {type: string, description: GOVERNANCE or COMPLIANCE.}
        days: {type: integer}
        years: {type: integer}
    ObjectVersionPage:
      type: object
      required: [versions, next]
      properties:
        versions:
          type: array
          items: {$ref: '#/components/schemas/ListedVersion'}
        next: {type: [string, 'null'], description: Null on the last page.}
    ListedVersion:
      type: object
      required: [version, sizeBytes, modifiedMillis, current, deleteMarker]
      properties:
        version: {type: string, description: The text `null` for a version written while versioning was not enabled.}
        sizeBytes: {type: integer, format: int64}
        modifiedMillis: {type: integer, format: int64, description: Unix time.}
        current: {type: boolean}
        deleteMarker: {type: boolean}
    RestoredVersion:
      type: object
      required: [version, etag]
      properties:
        version: {type: string}
        etag: {type: string, description: Without quotation marks.}
    ObjectDeletion:
      type: object
      required: [deleted, versionsKept]
      properties:
        deleted: {type: boolean}
        versionsKept: {type: boolean, description: Whether the object stays as an old version.}
    BegunUpload:
      type: object
      required: [id, partBytes, maxParts]
      properties:
        id: {type: string}
        partBytes: {type: integer, format: int64}
        maxParts: {type: integer}
    UploadCompletion:
      type: object
      required: [parts]
      properties:
        parts: {type: array, items: {type: string}, description: 'The ETags of the parts, from the first on.'}
    StoredTag:
      type: object
      required: [etag]
      properties:
        etag: {type: string, description: Without quotation marks.}
    AbortedUpload:
      type: object
      required: [aborted]
      properties:
        aborted: {type: boolean}
