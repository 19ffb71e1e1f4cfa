# `.ci/run docs` builds the site. See docs/development/manual.md.
site_name: cpcap
site_description: A linter and pre-merge check for Gardener CloudProfiles and Shoots
site_url: !ENV [CPCAP_SITE_URL, ""]
site_dir: target/site
strict: true

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

exclude_docs: |
  /man/
  /images/pages.txt
not_in_nav: /rules/

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
extra_css: [site.css]
extra_javascript: [site.js]

hooks: [tools/site/hooks.py]
plugins:
  - search:
      # Also splits rule names and field paths into words.
      separator: '[\s\-./,:]+'
      # By default, one word in a heading outweighs an exact match in a table.
      fields:
        title: {boost: 6}

markdown_extensions:
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Overview: README.md
  - Start:
      - installation.md
      - getting-started.md
      - troubleshooting.md
      - glossary.md
      - changelog.md
  - Validate:
      - linting.md
      - fixes.md
      - machine-catalogs.md
  - Inspect:
      - flavors.md
      - defaults.md
  - Pull requests:
      - check.md
      - risks.md
      - nodes.md
      - deployment.md
  - Repositories:
      - repositories.md
      - flux.md
      - argo-cd.md
      - templates.md
  - Running Shoots:
      - cluster-access.md
      - maintenance.md
  - Edit profiles:
      - versions.md
      - migration.md
  - Integrations:
      - ci.md
      - editors.md
      - html-reports.md
  - Reference:
      - settings.md
      - cli.md
      - edit-reference.md
      - rules.md
      - codes.md
      - output-formats.md
      - gardener-releases.md
      - guarantees.md
      - performance.md
  - Appendix:
      - Heuristics:
          - heuristics/sources.md
          - heuristics/changed-files.md
          - heuristics/live-objects.md
          - heuristics/edits.md
          - heuristics/hardware.md
          - heuristics/fields-and-references.md
      - Gardener behavior:
          - gardener/README.md
          - gardener/reading.md
          - gardener/versions.md
          - gardener/cloudprofile.md
          - gardener/capabilities.md
          - gardener/namespacedcloudprofile.md
          - gardener/shoot.md
          - gardener/shoot-validation.md
          - gardener/addons.md
          - gardener/maintenance.md
          - gardener/changes.md
          - gardener/releases.md
      - Providers:
          - gardener/providers/README.md
          - gardener/providers/alicloud.md
          - gardener/providers/aws.md
          - gardener/providers/azure.md
          - gardener/providers/gcp.md
          - gardener/providers/ironcore-metal.md
          - gardener/providers/ironcore.md
          - gardener/providers/local.md
          - gardener/providers/metal.md
          - gardener/providers/openstack.md
          - gardener/providers/stackit.md
          - gardener/providers/vsphere.md
          - gardener/providers/others.md
      - Development:
          - development/architecture.md
          - development/decisions.md
          - development/testing.md
          - development/benchmarks.md
          - development/manual.md
          - development/dependencies.md
          - development/releasing.md
