import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { emptyCib } from '../../../cib/document/empty.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { type Bench, type BenchOptions, bench } from '../harness.js';

const METADATA = `<resource-agent name="Web"><version>1.1</version>
<longdesc lang="en">Runs a web server.</longdesc><shortdesc lang="en">Web server</shortdesc>
<parameters>
<parameter name="port" unique="1"><longdesc lang="en">The port to listen on.</longdesc><shortdesc lang="en">Port</shortdesc><content type="integer"/></parameter>
<parameter name="state"><shortdesc lang="en">State file</shortdesc><content type="string"/></parameter>
<parameter name="password"><shortdesc lang="en">Password</shortdesc><content type="string"/></parameter>
</parameters>
<actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="10s"/></actions>
</resource-agent>`;

/** Installs ocf:heartbeat:Web under `ocf`. It records its actions in `actions`. */
export function installAgent(directory: string): void {
  const provider = join(directory, 'ocf', 'resource.d', 'heartbeat');
  mkdirSync(provider, { recursive: true });
  writeFileSync(join(provider, 'Web'), `#!/bin/sh\necho "$1" >>'${directory}/actions'\necho '${METADATA}'\n`);
  chmodSync(join(provider, 'Web'), 0o755);
}

/** A session on an empty CIB, with the default checks and one agent. */
export function withAgent(directory: string, options: BenchOptions = {}): Bench {
  installAgent(directory);
  const settings = [['core.ignore_missing_metadata', 'no'] as const];
  return bench(directory, { cib: serialize(emptyCib()), ...options, options: { settings, ...options.options } });
}
