# Runs the pytest example against a cluster in another container. Build the image with
# `make image ENGINE=docker`, then:
#     docker compose run --rm tests
# The cluster keeps running. `docker compose logs rehome` shows the console's address.
services:
  rehome:
    image: rehome
    pull_policy: never # the image is your own build
    command: [up, three-nodes]
    environment:
      REHOME_RELAY_ADDRESS: rehome # the name by which the other services reach it
    ports:
      - 127.0.0.1:8080:8080 # the console, over HTTPS
    volumes:
      - shared:/shared

  tests:
    image: docker.io/library/python:3-slim
    depends_on:
      rehome:
        condition: service_healthy
    environment:
      PYTHONPATH: /shared/python # for Java, add /shared/jtapi.jar to the class path
    volumes:
      - shared:/shared:ro
      - ./pytest:/tests:ro
    command: [sh, -c, "pip install -q pytest && . /shared/rehome.env && pytest -p no:cacheprovider /tests"]

volumes:
  shared:
