# make report    install what is missing, build plainly, and report on the example incident
# make test      install what is missing, run every test
# make test-fast the same without the end-to-end tests, which take most of the time
# make install   build the tuned program and install it below PREFIX (/usr/local); make uninstall
# make static    the tuned program as one file for any Linux: .build/static/release/nacoscope
# make deb       the same as a Debian package, in dist
# make release   test, and write all that people download into dist
# make format lint build bench score clean   for those who work on it

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := report
.PHONY: report build dependencies test test-fast install uninstall static deb release format lint bench score clean

tool := .build/release/nacoscope
static := .build/static/release/nacoscope
export PREFIX ?= /usr/local
export DESTDIR
example := fixtures/clicked-node-behind
sources := Sources Tests Package.swift
captures ?= ../shared/captures
scorer ?= ../shared/score/score.py

# Without optimisation, which takes most of the time of other builds: `make build` puts the tuned program in the same place.
# Swift's own progress goes to stderr, so that stdout is the report alone.
report: dependencies
	@[ -x $(tool) ] && [ -z "$$(find Sources patterns Package.swift -newer $(tool) -print -quit)" ] \
	  || swift build -c release -Xswiftc -Onone --product nacoscope >&2
	@$(tool) $(example) --fail-on never

build: dependencies
	@tools/build-release >&2

install: build
	@tools/install $(tool)

uninstall:
	@tools/install $(tool) --remove

static:
	@tools/install-dependencies packaging/dependencies.txt
	@NACOSCOPE_STATIC=1 tools/build-release >&2

deb: static
	@mkdir -p dist
	@tools/list-parts .build/static/archives $(static) .build/static/parts.json .build/static/notices
	@tools/make-deb $(static) .build/static/notices dist

release: test static
	@tools/check-static $(static) .build/debug/nacoscope
	@tools/make-release

dependencies:
	@tools/install-dependencies

test: dependencies
	@tools/run-tests

test-fast: dependencies
	@tools/run-tests --skip 'NacoscopeTests|ProcessTests'

format:
	@swift format --in-place --recursive $(sources)

lint:
	@swift format lint --strict --recursive $(sources)
	@tools/lint-python

# SIZE=1G for the size the goals are stated for.
bench: build
	@Benchmarks/run.sh

score: build
	@python3 $(scorer) --tool $(tool) $(wildcard $(captures)/*/*)

clean:
	@rm -rf .build dist
