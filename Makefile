# make report    analyse the example incident; builds without optimisation unless the optimised program is up to date
# make test      run all tests
# make test-fast run all tests except those of the whole program, which are slow
# make score     compare the answers of the optimised program with what real clusters did
# make score-fast   the same with the quick build, for the suites that take seconds
# make install   build the optimised program and install it, stripped, under PREFIX (/usr/local); undo with make uninstall
# make static    build a program that needs no libraries: .build/static/release/nacoscope
# make deb       package the static program for Debian, in dist/
# make release   run the tests and write all release files to dist/
# make patterns format lint quick build compat bench check-kubernetes clean   see docs/contributing/CONTRIBUTING.md
#
# Targets that build first install the missing packages of tools/dependencies.txt.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := report
.PHONY: report quick build dependencies test test-fast install uninstall static deb release patterns format lint compat bench score score-fast check-kubernetes clean

tool := .build/release/nacoscope
debug := .build/debug/nacoscope
quick := .build/quick/release/nacoscope
static := .build/static/release/nacoscope
export PREFIX ?= /usr/local
export DESTDIR
example := fixtures/long-running
sources := Sources Tests Package.swift

# Build progress goes to stderr, so that stdout has only the report.
report: dependencies
	@if [ -x $(tool) ] && [ -z "$$(find Sources patterns Package.swift -newer $(tool) -print -quit)" ]; then \
	  program=$(tool); \
	else \
	  tools/build/swift-debug build --product nacoscope >&2; \
	  program=$(debug); \
	fi; \
	$$program $(example) --fail-on never

quick: dependencies
	@tools/build/swift-quick build --product nacoscope >&2

build: dependencies
	@tools/build/build-release >&2

install: build
	@tools/build/install $(tool)

uninstall:
	@tools/build/install $(tool) --remove

static:
	@tools/build/install-dependencies packaging/dependencies.txt
	@NACOSCOPE_STATIC=1 tools/build/build-release >&2

deb: static
	@mkdir -p dist
	@tools/release/list-parts .build/static/archives $(static) .build/static/parts.json .build/static/notices
	@tools/release/make-deb $(static) .build/static/notices dist

release: test static
	@tools/release/check-static $(static) $(quick)
	@tools/release/make-release

dependencies:
	@tools/build/install-dependencies

# With TOOL, the full run: commands start that program, and sweeps run all their cases.
test: dependencies
	@$(if $(TOOL),NACOSCOPE_TEST_TOOL=$(abspath $(TOOL))) tools/check/run-tests

test-fast: dependencies
	@tools/check/run-tests --skip NacoscopeTests

patterns: dependencies
	@tools/build/swift-quick run generate-patterns

format:
	@swift format --in-place --recursive $(sources)

lint:
	@swift format lint --strict --recursive $(sources)
	@tools/check/lint-python

compat: build
	@Tests/compat/check.py --tool $(tool)

# SIZE sets the size of the corpus, for example SIZE=1G.
bench: build
	@tools/benchmarks/run.sh

# SUITES selects sections of Tests/accuracy/thresholds.toml.
score: build
	@python3 -m Tests.accuracy.scoring --tool $(tool) $(SUITES)

score-fast: SUITES ?= captures genuine production soak calls short-answer field episodes harm harm-hidden harm-healthy questions questions-healthy
score-fast: quick
	@python3 -m Tests.accuracy.scoring --tool $(quick) $(SUITES)

# Needs root. TOOL checks another program, CASES selects cases, and KEEP=1 keeps the cluster until Ctrl-C.
check-kubernetes: $(if $(TOOL),,build)
	@python3 -m tools.check.kubernetes --tool $(or $(TOOL),$(tool)) $(if $(KEEP),--keep) $(CASES)

clean:
	@rm -rf .build dist
