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
# So that any user can build here: docker run --user.
RUN chmod 1777 .
ENV CCACHE_DIR=$FOLDER/.cache/ccache

ENV LANG=C.UTF-8
# As the first process, it passes signals on and reaps orphans.
ENTRYPOINT ["tini", "-s", "-g", "--"]
CMD ["bash"]
