import { existsSync, readFileSync } from 'node:fs';
import type { LabLayout } from './layout.js';

const LINES = 8;

/** The last lines of a node's logs. Startup errors include them, because a script may delete the lab afterwards. */
export function logTail(layout: LabLayout, node: string): string[] {
  return [layout.outputFile(node), layout.logFile(node)].filter(existsSync).flatMap((file) => {
    const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean).slice(-LINES);
    return lines.length === 0 ? [] : [`${file}:`, ...lines.map((line) => `  ${line}`)];
  });
}
