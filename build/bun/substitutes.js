import { basename, join } from 'node:path';

/**
 * A bundler plugin that replaces our modules of these names with those in this directory.
 * @param {string[]} names
 */
export const substituting = (names) => ({
  name: 'substitutes',
  setup(build) {
    const filter = new RegExp(`/(?:${names.join('|')})\\.js$`);
    build.onResolve({ filter }, ({ path, importer }) =>
      importer.includes('/node_modules/') ? undefined : { path: join(import.meta.dir, basename(path)) },
    );
    // cli-table3 draws no colours for us, and this probe would touch process.stderr (lib/os/stdio.ts).
    build.onLoad({ filter: /\/@colors\/colors\/lib\/system\/supports-colors\.js$/ }, () => ({
      contents: 'exports.supportsColor = () => false;',
      loader: 'js',
    }));
  },
});
