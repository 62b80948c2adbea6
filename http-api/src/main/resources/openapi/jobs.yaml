tags:
  - name: jobs
    description: MapReduce jobs.

paths:
  /v1/mapreduce/jobs:
    get:
      operationId: listJobs
      tags: [jobs]
      summary: List the jobs
      security: [token: [jobs]]
      responses:
        '200':
          description: The jobs, the newest first. Beyond 1 MiB, they lack their own counters and `skipped`. The list ends at 2 MiB.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JobList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: submitJob
      tags: [jobs]
      summary: Start a job
      description: A job with `jar`, `mapper` or `taskTimeoutSeconds` needs the permission `admin`.
      security: [token: [jobs]]
      parameters:
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Sequence'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
      responses:
        '202':
          description: The job is accepted.
          headers:
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '409':
          $ref: '#/components/responses/Conflict'
          description: The output already exists, or the job needs a finished upgrade.
        default: {$ref: '#/components/responses/Problem'}

  /v1/mapreduce/jobs/{job}:
    parameters:
      - {name: job, in: path, required: true, schema: {type: string}, description: The id of the job.}
    get:
      operationId: getJob
      tags: [jobs]
      summary: Show a job
      security: [token: [jobs]]
      responses:
        '200':
          description: The job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: cancelJob
      tags: [jobs]
      summary: Cancel a job, and delete its output
      description: A job that has already finished does not change.
      security: [token: [jobs]]
      responses:
        '200':
          description: The job. Its state is `cancelled` once its tasks have stopped.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Job'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Problem'}

components:
  schemas:
    JobRequest:
      type: object
      required: [job, input, output]
      properties:
        job: {type: string, description: '`wordcount`, `grep`, `index`, `sort`, `stream`, or the name of a class in `jar`.'}
        input:
          type: array
          items: {type: string}
          minItems: 1
          description: |
            Globs of absolute paths that are the same on all nodes, `kv:PREFIX` for keys of the store, `table:TABLE/COLUMN`
            for a column of a table, or `table:TABLE` for its whole rows. Or `s3://BUCKET/GLOB` for objects of the file store.
        output:
          type: string
          description: |
            The absolute path of a folder that does not exist yet, or `kv:PREFIX` if no key begins with PREFIX yet.
            A failed or cancelled job deletes only the keys that it has written.
            Or `table:TABLE/COLUMN` for a column of an existing table, in which a failed job deletes nothing.
            Or `s3://BUCKET/FOLDER` for a folder without objects in an existing bucket.
        reducers: {type: integer, minimum: 0, maximum: 10000, description: The number of reduce tasks. 0 is a map-only job.}
        params:
          type: object
          additionalProperties: {type: string}
          examples: [pattern: error]
        jar: {type: string, description: The absolute path or `s3://BUCKET/KEY` of the jar with the job's class.}
        mapper: {type: string, description: A command for bash. The job `stream` needs it. Its `params` become variables.}
        reducer: {type: string, description: A command of the job `stream`. Without it the sorted pairs are the output.}
        combiner: {type: string, description: A command of the job `stream`.}
        files:
          type: array
          items: {type: string}
          description: Absolute paths or `s3://BUCKET/KEY`, at most 64 MiB together. Each task of a jar or a script gets a copy.
        taskTimeoutSeconds: {type: integer, minimum: 1, maximum: 86400, description: Replaces the setting `task-timeout`.}
        badRecordAttempts: {type: integer, minimum: 0, maximum: 1000, description: A record is skipped after so many failures on it. By default none is.}
        encoding: {type: string, examples: [ISO-8859-1], description: The encoding of the input that has no byte order mark. The default is UTF-8.}
    JobList:
      type: object
      required: [jobs]
      properties:
        jobs:
          type: array
          items: {$ref: '#/components/schemas/Job'}
    Job:
      type: object
      description: In a list, and after the job has finished, long values of the request are truncated.
      required: [id, job, input, output, reducers, params, jar, state, coordinator, submitted, ended, map, reduce,
        counters, failure, slowest, skipped]
      properties:
        id: {type: string}
        job: {type: string}
        input: {type: array, items: {type: string}}
        output: {type: string}
        reducers: {type: integer, description: 0 if the request did not give it.}
        params:
          type: object
          additionalProperties: {type: string}
        jar: {type: [string, 'null']}
        mapper: {type: string}
        reducer: {type: string}
        combiner: {type: string}
        files: {type: array, items: {type: string}}
        taskTimeoutSeconds: {type: integer}
        badRecordAttempts: {type: integer}
        encoding: {type: string}
        mapOnly: {type: boolean, description: Present if the request asked for 0 reducers.}
        state: {type: string, description: '`planning`, `running`, `succeeded`, `failed` or `cancelled`.'}
        coordinator: {type: string, description: The node that coordinates jobs now.}
        submitted: {type: string, format: date-time}
        ended: {type: [string, 'null'], format: date-time, description: Null while the job runs.}
        map: {$ref: '#/components/schemas/JobPhase'}
        reduce: {$ref: '#/components/schemas/JobPhase'}
        counters:
          type: object
          description: With objects as input, `map.local.bytes` of their `map.object.bytes` were on the nodes of their tasks.
          additionalProperties: {type: integer, format: int64}
        failure: {type: [string, 'null'], description: 'Which task failed, where and why.'}
        slowest:
          type: array
          items: {$ref: '#/components/schemas/SlowTask'}
        skipped:
          type: array
          items: {$ref: '#/components/schemas/SkippedRecord'}
          description: The first bad records that were skipped.
    JobPhase:
      type: object
      required: [tasks, idle, inProgress, done, fraction, retries, backups]
      properties:
        tasks: {type: integer}
        idle: {type: integer}
        inProgress: {type: integer}
        done: {type: integer}
        fraction: {type: number, format: double, description: The progress from 0 to 1.}
        retries: {type: integer}
        backups: {type: integer, description: The second attempts that were started for slow tasks.}
    SlowTask:
      type: object
      required: [task, node, millis, medianMillis]
      properties:
        task: {type: string}
        node: {type: string}
        millis: {type: integer, format: int64}
        medianMillis: {type: integer, format: int64}
    SkippedRecord:
      type: object
      required: [task, source, offset, reason]
      properties:
        task: {type: string}
        source: {type: string}
        offset: {type: integer, format: int64, description: In bytes. For a key whose text is cut or ambiguous it is a hash.}
        reason: {type: string}
