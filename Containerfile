# Meseta's source with all that is needed to build and test it, for other systems than Debian and Ubuntu.
#
#   docker build -f Containerfile -t meseta .
#   docker run -it --name meseta meseta        # and in it: ./dev run, ./dev test
#
# The container needs no privileges and no network. Podman takes the same arguments.
ARG BASE=debian:13
# An image that has /bin/micromamba. This one is published by the authors of micromamba.
ARG MICROMAMBA=mambaorg/micromamba:latest
FROM $MICROMAMBA AS micromamba
FROM $BASE

# These are layers of their own, which a change of the source leaves as they are.
COPY tools/packages.sh /usr/local/bin/meseta-packages
RUN meseta-packages && meseta-packages tini && apt-get clean
COPY --from=micromamba /bin/micromamba /usr/local/bin/micromamba
COPY tools/toolchain.sh /usr/local/bin/meseta-toolchain
RUN meseta-toolchain install /opt/meseta-toolchain
ENV PATH=/opt/meseta-toolchain/bin:$PATH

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
