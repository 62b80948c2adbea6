# Build it in the unpacked archive: docker build -f deploy/Dockerfile -t flotilla:2.0.0 .
FROM eclipse-temurin:25-jre AS files
COPY bin /opt/flotilla/bin
COPY conf /opt/flotilla/conf
COPY lib /opt/flotilla/lib
COPY licenses /opt/flotilla/licenses
COPY LICENSE /opt/flotilla/LICENSE
# COPY keeps the modes, so files that were unpacked with umask 077 would be readable only by root.
# This is a separate stage, because otherwise the image would contain each file twice.
RUN chmod -R a+rX /opt/flotilla

FROM eclipse-temurin:25-jre
COPY --from=files /opt/flotilla /opt/flotilla
# OpenShift runs a container as any user in the group 0.
RUN ln -s /opt/flotilla/bin/flotilla /usr/local/bin/flotilla && install -d -o 10001 -g 0 -m 775 /var/lib/flotilla
# Without the caches, a container only starts more slowly. Their trial run may be too slow for an emulated processor.
RUN flotilla make-caches || true

# A numeric UID, so that Kubernetes can verify that the user is not root.
USER 10001:10001
VOLUME /var/lib/flotilla
WORKDIR /var/lib/flotilla

# The heap is half of the container's memory limit. The other half is for buffers, RocksDB and job JVMs.
ENV FLOTILLA_NODE_OPTIONS="-XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=0"
# The node creates this folder so that only its owner can read it. A volume's root is often readable by others.
ENV FLOTILLA_PERSISTENCE_DIRECTORY=/var/lib/flotilla/data
# With these addresses, the node starts only if it has TLS or FLOTILLA_INSECURE=on.
ENV FLOTILLA_HTTP_HOST=0.0.0.0
ENV FLOTILLA_REMOTING_BIND_HOST=0.0.0.0
ENV FLOTILLA_MAPREDUCE_SHUFFLE_BIND_HOST=0.0.0.0
ENV FLOTILLA_MAPREDUCE_SHUFFLE_PORT=7356
ENV FLOTILLA_LINKS_PORT=7357
ENV FLOTILLA_FILES_CHUNKS_PORT=7358
# For commands that run in the container.
ENV FLOTILLA_ENDPOINT=http://127.0.0.1:8080

# HTTP, remoting, map output, links and chunks.
EXPOSE 8080 7355 7356 7357 7358
ENTRYPOINT ["/opt/flotilla/bin/flotilla"]
CMD ["node"]
