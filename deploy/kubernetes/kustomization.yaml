# Use this directory as the base of your own kustomization, and name your image there with `images`.
# The nodes' addresses contain the namespace, so for another one, render the chart again.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - sordini.yaml
