// @ts-check
/** Applies source maps to the output of a failed test. With `--enable-source-maps`, every process would load them all. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { at } from '../../build/bootstrap.mjs';

/** @param {string} text with stack traces */
export const withSourceLines = (text) =>
  text.replace(/\bdist\/js\/([\w./-]+)\.js:(\d+):(\d+)/g, (position, stem, line, column) => {
    const map = at('dist', 'js', `${stem}.js.map`);
    if (!existsSync(map)) return position;
    const entry = new SourceMap(JSON.parse(readFileSync(map, 'utf8'))).findEntry(line - 1, column - 1);
    return 'originalLine' in entry ? `${stem}.ts:${entry.originalLine + 1}:${entry.originalColumn + 1}` : position;
  });
