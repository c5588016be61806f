# An image of Starling from its release archive. With both in one folder: docker build -t starling .
# The archive must be that of the image's architecture: linux-x86_64 for amd64, linux-arm64 for arm64.
FROM debian:trixie-slim

# Plots need fonts, and HarfBuzz, which the JRE only recommends.
# ND4J needs libgomp, and brings it only for x86-64.
RUN apt-get update \
  && apt-get install -y --no-install-recommends openjdk-25-jre-headless fontconfig fonts-dejavu-core \
    libharfbuzz0b libgomp1 \
  && rm -rf /var/lib/apt/lists/*

# The image has no Python. For runs with Python code, add python3-torch above, or install PyTorch
# in a virtual environment and name its interpreter in ENV STARLING_PYTHON.

# ADD unpacks the archive.
ADD starling-*-linux-*.tar.gz /opt/
# The first run writes the class data archive that shortens later starts. It also unpacks native
# libraries into root's home, where a node cannot use them.
RUN ln -s /opt/starling-* /opt/starling \
  && ln -s /opt/starling/bin/starling /usr/local/bin/starling \
  && starling train --data digits --learners 2 --updates 1 --no-bounds --quiet --out /tmp/run \
  && rm -rf /tmp/run /root/.javacpp /root/.cache \
  && groupadd --gid 10001 starling \
  && useradd --uid 10001 --gid 10001 --create-home --home-dir /var/lib/starling starling \
  && install -d -m 700 -o starling -g starling /var/lib/starling/.config /var/lib/starling/.config/starling \
    /var/lib/starling/.local /var/lib/starling/.local/state /var/lib/starling/.local/state/starling

# The image holds no token: set STARLING_TOKEN or STARLING_TOKEN_FILE, or share a volume at .config/starling.
# Numeric, because Kubernetes cannot verify runAsNonRoot for a user name.
USER 10001:10001
WORKDIR /var/lib/starling
# The control plane, models over TCP, models over UDP as the fallback, and the live page.
EXPOSE 25520/tcp 25571/tcp 25521/udp 8080/tcp
ENTRYPOINT ["starling"]
CMD ["node"]
