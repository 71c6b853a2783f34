# Meseta's source with all that is needed to build and test it, for other systems than Debian and Ubuntu.
#
#   docker build -f Containerfile -t meseta .
#   docker run -it --name meseta meseta        # and in it: ./dev run, ./dev test
#
# The container needs no privileges and no network. Podman takes the same arguments.
ARG BASE=debian:13
FROM $BASE

# A layer of its own, which a change of the source leaves as it is.
COPY tools/packages.sh /usr/local/bin/meseta-packages
RUN meseta-packages && meseta-packages tini && apt-get clean

ARG FOLDER=/meseta
WORKDIR $FOLDER
COPY . .

ENV LANG=C.UTF-8
# As the first process, it passes signals on and reaps orphans.
ENTRYPOINT ["tini", "-s", "-g", "--"]
CMD ["bash"]
