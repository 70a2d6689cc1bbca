# The cooldown gives a registry time to remove a malicious version. It delays no security update.
# The image's base is not listed, because its tag already follows Node's patch releases.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: deps }
    groups:
      libraries: { dependency-type: production, update-types: [minor, patch] }
      tools: { dependency-type: development, update-types: [minor, patch] }
    ignore:
      # Node's major version changes together with the image and the workflows.
      - { dependency-name: node, update-types: ["version-update:semver-major"] }
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: ci }
    groups:
      actions: { patterns: ["*"] }
