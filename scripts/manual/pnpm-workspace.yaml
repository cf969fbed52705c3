# A workspace of its own, so that `npm start` and `npm test` do not install these packages.
packages: []

# VitePress 1 asks for Vite 5. Vite 8 also lists the licences of what it bundles.
overrides:
  vite: 8.4.6
  "@vitejs/plugin-vue": 6.1.2
