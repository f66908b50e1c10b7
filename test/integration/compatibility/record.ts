/** npm run record-protocol: runs a lab on Node, and writes the fixture of the highest protocol version. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROTOCOL_VERSIONS } from '../../../lib/os/versions.js';
import { currentSchemas, type Recorded, type Recording, recordingFile, replay } from './recording.js';

const WORKLOAD = `crm configure primitive power stonith:fence_lab
crm -w configure primitive web ocf:metronome:Dummy op monitor interval=60s
attrd_updater --name load --update 1 --wait=cluster
attrd_updater --name load --update value++ --node node2 --wait=cluster
attrd_updater --refresh
crm -w resource move web node1
crm -w resource refresh web
crm resource clear web
crmadmin --status node2
stonith_admin --fence node3
crm_resource --wait
stonith_admin --history node3 --cleanup`;

const directory = mkdtempSync(join(tmpdir(), 'record-'));
const env = {
  ...process.env,
  METRONOME_LAB: join(directory, 'lab'),
  NODE_OPTIONS: `--import ${import.meta.resolve('./wiretap.js')}`,
  WIRETAP: join(directory, 'messages'),
};
const main = join(import.meta.dirname, '../../../main.js');
const lab = (...args: string[]) => execFileSync(process.execPath, [main, 'crm', 'lab', ...args], { env });

try {
  lab('up', '3');
  lab('sh', 'node1', 'sh', '-ec', WORKLOAD);
} finally {
  lab('down');
}

const lines = readFileSync(env.WIRETAP, 'utf8').replaceAll(directory, '').trim().split('\n');
rmSync(directory, { recursive: true });
const samples = new Map<string, Recorded>();
const requests: string[] = [];
for (const { node, channel, text } of lines.map((line) => JSON.parse(line))) {
  const body: string = channel.startsWith('pacemaker-') ? text : text.split('\n')[1];
  if (body === '') continue;
  const { kind, update } = JSON.parse(body);
  // One sample of each kind and set of fields
  samples.set(`${channel} ${kind} ${[...new Set(body.match(/"[a-zA-Z]+":/g))]}`, { channel, text });
  if (node === 'node1' && channel === 'cib' && kind === 'update') requests.push(update.request);
}
const messages = [...samples].sort().map(([, sample]) => sample);
const recording: Recording = { schemas: currentSchemas(), messages, requests, results: await replay(requests) };
writeFileSync(recordingFile(PROTOCOL_VERSIONS.max), `${JSON.stringify(recording, null, 1)}\n`);
console.log(`Recorded ${messages.length} messages and ${requests.length} CIB requests`);
