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
not_in_nav: |
  /rules/

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, navigation.indexes, search.highlight]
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
  - installation.md
  - getting-started.md
  - linting.md
  - flavors.md
  - check.md
  - repositories.md
  - first-profile.md
  - versions.md
  - migration.md
  - hardware.md
  - maintenance.md
  - ci.md
  - Reference:
      - reference/README.md
      - Help:
          - reference/troubleshooting.md
          - reference/missing-input.md
          - reference/glossary.md
          - changelog.md
      - Setup:
          - reference/installation.md
          - reference/settings.md
          - reference/cli.md
          - reference/input.md
          - reference/gardener-releases.md
      - Validation:
          - reference/linting.md
          - rules.md
          - reference/fixes.md
          - reference/machine-catalogs.md
      - Images:
          - reference/flavors.md
          - reference/defaults.md
      - Changes:
          - reference/verdicts.md
          - reference/check.md
          - reference/risks.md
          - reference/codes.md
          - reference/nodes.md
          - reference/deployment.md
      - Sources:
          - reference/repositories.md
          - reference/flux.md
          - reference/argo-cd.md
          - reference/templates.md
      - Running Shoots:
          - reference/cluster-access.md
          - reference/maintenance.md
      - Editing profiles:
          - reference/edits.md
          - reference/migration.md
      - Integrations:
          - reference/ci.md
          - reference/editors.md
          - reference/html-reports.md
          - reference/output-formats.md
      - Expectations:
          - reference/guarantees.md
          - reference/performance.md
  - Gardener specification:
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
      - development/README.md
      - development/architecture.md
      - development/decisions.md
      - development/testing.md
      - development/benchmarks.md
      - development/manual.md
      - development/dependencies.md
      - development/gardener-release.md
      - development/releasing.md
