# A registry for rehearsals. It accepts our packages without a login, so keep it on loopback.
listen: 127.0.0.1:4873
storage: ./storage
max_body_size: 50mb
uplinks:
  npm: { url: "https://registry.npmjs.org/" }
packages:
  # Our own names are never fetched from the public registry.
  "{sordini,@sordini/*}": { access: $all, publish: $all, unpublish: $all }
  "**": { access: $all, proxy: npm }
