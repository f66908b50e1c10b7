import { escapeText } from '../../cib/xml/serialize.js';
import { clusterNode } from '../os/cluster-node.js';
import { nodeText } from '../os/node-files.js';
import { unitFile } from './list.js';

/** Generates metadata for systemd units and init scripts, in Pacemaker's format. */

export async function unitMetadata(name: string): Promise<string | undefined> {
  const file = unitFile(name);
  if (file === undefined) return undefined;
  await clusterNode.load(file);
  const description = /^Description=(.*)$/m.exec(nodeText(file) ?? '')?.[1]?.trim() ?? `Systemd unit file for ${name}`;
  return document(name, {
    long: `\n    ${escapeText(description)}\n  `,
    short: `systemd unit file for ${name}`,
    actions: [
      ['start', '100s'],
      ['stop', '100s'],
      ['status', '100s'],
      ['monitor', '100s', '60s'],
      ['meta-data', '5s'],
    ],
    special: '  <special tag="systemd"/>\n',
  });
}

const HEADERS = [
  'Provides',
  'Required-Start',
  'Required-Stop',
  'Should-Start',
  'Should-Stop',
  'Default-Start',
  'Default-Stop',
];

/** @param file an init script with the header of the Linux Standard Base */
export async function scriptMetadata(name: string, file: string): Promise<string> {
  await clusterNode.load(file);
  const header = /^### BEGIN INIT INFO\n([\s\S]*?)^### END INIT INFO/m.exec(nodeText(file) ?? '')?.[1] ?? '';
  const value = (key: string) => new RegExp(`^# ${key}:(.*(?:\n#(?:  |\t).*)*)`, 'm').exec(header)?.[1];
  const line = (key: string) => value(key)?.split('\n')[0];
  const special = HEADERS.map((key) => `    <${key}>${escapeText(line(key) ?? '')}</${key}>\n`).join('');
  const text = document(name, {
    long: escapeText(value('Description')?.replaceAll('\n#', '\n') ?? name),
    short: escapeText(line('Short-Description') ?? name),
    actions: [
      ['meta-data', '5s'],
      ['start', '15s'],
      ['stop', '15s'],
      ['status', '15s'],
      ['restart', '15s'],
      ['force-reload', '15s'],
      ['monitor', '15s', '15s'],
    ],
    special: `  <special tag="LSB">\n${special}  </special>\n`,
  });
  // Pacemaker uses single quotes here, and scripts match them.
  return text.replace(/<[^>]*>/g, (tag) => tag.replaceAll("'", '&apos;').replaceAll('"', "'"));
}

interface MetadataParts {
  readonly long: string;
  readonly short: string;
  readonly actions: readonly (readonly [name: string, timeout: string, interval?: string])[];
  readonly special: string;
}

function document(name: string, { long, short, actions, special }: MetadataParts): string {
  const lines = actions.map(([action, timeout, interval]) => {
    const intervalAttribute = interval === undefined ? '' : ` interval="${interval}"`;
    return `    <action name="${action}" timeout="${timeout}"${intervalAttribute} />\n`;
  });
  return `<?xml version="1.0"?>
<resource-agent name="${escapeText(name).replaceAll('"', '&quot;')}" version="0.1">
  <version>1.1</version>
  <longdesc lang="en">${long}</longdesc>
  <shortdesc lang="en">${short}</shortdesc>
  <parameters/>
  <actions>
${lines.join('')}  </actions>
${special}</resource-agent>
`;
}
