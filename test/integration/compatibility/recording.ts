import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { ATTRIBUTES_PROTOCOL } from '../../../daemon/attributes/wire.js';
import { CIB_PROTOCOL } from '../../../daemon/cib/wire.js';
import { CONTROLLER_PROTOCOL } from '../../../daemon/controller/protocol/wire.js';
import { FENCER_PROTOCOL } from '../../../daemon/fencer/wire.js';
import { RequestReader } from '../../../lib/clients/cib/protocol.js';
import type { GroupProtocol } from '../../../lib/clients/membership/messages.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { repository } from '../../harness/repository.js';

export const PROTOCOLS = [
  CIB_PROTOCOL,
  ATTRIBUTES_PROTOCOL,
  FENCER_PROTOCOL,
  CONTROLLER_PROTOCOL,
] as GroupProtocol<object>[];

/** A message as it was received: by a process group, or on the socket of a daemon. */
export interface Recorded {
  readonly channel: string;
  readonly text: string;
}

/** The fixture of a protocol version. */
export interface Recording {
  /** `group kind`, and the schema of that kind as JSON. */
  readonly schemas: Readonly<Record<string, string>>;
  readonly messages: readonly Recorded[];
  /** CIB requests, and what `replay` made of them. */
  readonly requests: readonly string[];
  readonly results: readonly string[];
}

export const recordingFile = (version: number): string =>
  join(repository(import.meta.dirname), 'test', 'golden', `protocol-${version}.json`);

export const currentSchemas = (): Recording['schemas'] =>
  Object.fromEntries(
    PROTOCOLS.flatMap(({ group, schema }) =>
      Object.entries((schema as { $kinds: object }).$kinds).map(([kind, fields]) => [
        `${group} ${kind}`,
        JSON.stringify(fields),
      ]),
    ),
  );

/**
 * Executes requests on an empty CIB.
 * @returns the version or the error after each, then the lines of the CIB
 */
export async function replay(requests: readonly string[]): Promise<string[]> {
  const directory = mkdtempSync(join(tmpdir(), 'replay-'));
  const daemon = await DaemonProcess.start(directory);
  try {
    const client = await daemon.connect();
    const reader = new RequestReader(parseXml, { user: 'root', client: 'test' });
    const results: string[] = [];
    for (const text of requests) {
      const reply = client.call(reader.read(text));
      results.push(
        await reply.then(
          ({ version }) => Object.values(version).join('.'),
          ({ code }: CibError) => code,
        ),
      );
    }
    const cib = await client.queryText({ operation: 'query' });
    return [...results, ...cib.replace(/ (?:cib-last-written|update-origin)="[^"]*"/g, '').split('\n')];
  } finally {
    await daemon.kill('SIGKILL');
    rmSync(directory, { recursive: true });
  }
}
