# Three nodes on one machine: docker compose up --build, with the Dockerfile and the release archive
# beside this file. Then, from another terminal:
# docker compose exec node1 starling train --cluster node1
x-node: &node
  image: starling
  restart: on-failure
  # For the log buffers of the transport.
  shm_size: 1gb
  # A node hands its learners over to other nodes before it exits.
  stop_grace_period: 60s
  volumes:
    # The first node to start makes the token here. To see it: docker compose exec node1 starling token
    - "token:/var/lib/starling/.config/starling"
    # The queue, checkpoints and unfetched results, in a folder per --name.
    - "results:/var/lib/starling/.local/state/starling"
  environment:
    # Limits the Java heap; models need off-heap memory in addition.
    STARLING_JAVA_OPTS: -Xmx1g

# Without --lanes (worker threads), each of the three nodes would use up to all cores of the host.
services:
  # Only this service builds the image: parallel builds of one tag can collide.
  node1:
    <<: *node
    build: .
    pull_policy: build
    command: ["node", "--name", "node1", "--bind", "node1", "--lanes", "2", "--join", "node1,node2,node3",
      "--web", "0.0.0.0:8080"]
    ports: ["127.0.0.1:8080:8080"]
  node2:
    <<: *node
    pull_policy: never
    depends_on: [node1]
    command: ["node", "--name", "node2", "--bind", "node2", "--lanes", "2", "--join", "node1,node2,node3"]
  node3:
    <<: *node
    pull_policy: never
    depends_on: [node1]
    command: ["node", "--name", "node3", "--bind", "node3", "--lanes", "2", "--join", "node1,node2,node3"]

volumes:
  token: {}
  results: {}
