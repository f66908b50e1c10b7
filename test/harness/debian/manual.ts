import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './cluster.js';
import type { DebianHosts } from './hosts.js';

/** A code block of the manual. Its info string names the hosts to run it on: `sh node1`, or `sh all`. */
export interface Block {
  readonly hosts: readonly string[];
  readonly script: string;
}

export function blocksOf(page: string, heading: string): [Block, ...Block[]] {
  const sections = readFileSync(join(ROOT, 'docs', `${page}.md`), 'utf8').split(/^##+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const found = [...section.matchAll(/^```sh ([^\n]+)\n(.*?)^```/gms)];
  const [first, ...rest] = found.map(([, hosts = '', script = '']) => ({ hosts: hosts.split(' '), script }));
  if (!first) throw new Error(`docs/${page}.md has no commands under '${heading}'`);
  return [first, ...rest];
}

/**
 * Runs a block on its hosts at the same time.
 * @returns their output
 */
export async function runBlock(hosts: DebianHosts, block: Block): Promise<string> {
  const names = block.hosts.includes('all') ? hosts.names : block.hosts;
  return (await Promise.all(names.map((host) => hosts.run(host, block.script)))).join('');
}

/**
 * Runs the commands of a section of the manual.
 * @returns their output
 */
export async function followManual(hosts: DebianHosts, page: string, heading: string): Promise<string> {
  const outputs: string[] = [];
  for (const block of blocksOf(page, heading)) outputs.push(await runBlock(hosts, block));
  return outputs.join('');
}
