import { Element, Text } from '../../cib/xml/element.js';
import { maskedRun } from '../../lib/agents/action-secrets.js';
import { runFenceAgent } from '../../lib/agents/fence.js';
import { agentFile } from '../../lib/agents/list.js';
import { parseAgentXml } from '../../lib/agents/metadata-xml.js';
import { readMetadata } from '../../lib/agents/read.js';
import { revealSecrets, storedValues } from '../../lib/agents/secrets.js';
import { agentParameters, makeDevice, traitsOf, UNKNOWN_AGENT } from '../../lib/fencing/device.js';
import type { Environment } from '../../lib/os/environment.js';
import { isLabCopy } from '../../lib/os/lab.js';

/** The result of a fence agent's `validate-all`. */
export interface Validation {
  readonly agent: string;
  readonly device?: string;
  readonly verdict: 'valid' | 'invalid' | 'timeout' | 'no such agent';
  readonly stdout: string;
  readonly stderr: string;
}

/** A placeholder for agents that require a target. */
const ANY_TARGET = 'node1';

/** Validate device parameters with the fence agent. */
export async function validate(
  agent: string,
  device: string | undefined,
  parameters: ReadonlyMap<string, string>,
  timeoutMs: number,
  env: Environment,
): Promise<Validation> {
  const identity = { agent, ...(device === undefined ? {} : { device }) };
  if (isLabCopy(env)) return { ...identity, verdict: 'valid', stdout: '', stderr: '' };
  const file = agentFile({ standard: 'stonith', type: agent }, env);
  if (file === undefined || !agent.startsWith('fence_')) {
    return { ...identity, verdict: 'no such agent', stdout: '', stderr: `Agent ${agent} not found` };
  }
  const input = new Map<string, string>();
  if (parameters.size > 0) {
    const needsMetadata = !parameters.has('pcmk_host_argument');
    const metadata = needsMetadata ? await readMetadata({ standard: 'stonith', type: agent }, env) : undefined;
    const traits = metadata === undefined ? UNKNOWN_AGENT : traitsOf(parseAgentXml(metadata));
    const configured = makeDevice({ id: device ?? '', agent, parameters: Object.fromEntries(parameters) }, traits);
    for (const [name, value] of Object.entries(agentParameters(configured, 'validate-all', ANY_TARGET)))
      input.set(name, value);
    // A missing secret keeps its placeholder, which the agent may reject.
    if (device !== undefined) revealSecrets(input, 'validate-all', storedValues(input, device, env));
  }
  const run = await runFenceAgent(file, 'validate-all', input, timeoutMs);
  const { exit, stdout, stderr } = maskedRun(run, { instance: device ?? '', action: 'validate-all', parameters }, env);
  return { ...identity, verdict: exit === undefined ? 'timeout' : exit === 0 ? 'valid' : 'invalid', stdout, stderr };
}

/** The result codes in XML output. */
const CODES = { valid: '0', invalid: '-1001', timeout: '62', 'no such agent': '2' } as const;

export function validationText({ agent, device, verdict, stdout, stderr }: Validation): string {
  const where = device === undefined ? '' : ` on ${device}`;
  const outputs = [stdout, stderr].filter((text) => text !== '').map((text) => `${text}\n`);
  return `Validation of ${agent}${where} ${verdict === 'valid' ? 'succeeded' : 'failed'}\n${outputs.join('')}`;
}

export function validationXml({ agent, device, verdict, stdout, stderr }: Validation): Element {
  const outputs = Object.entries({ stdout, stderr }).flatMap(([source, text]) =>
    text === '' ? [] : [new Element('output', { source }, [new Text(text)])],
  );
  const attributes = { agent, valid: String(verdict === 'valid'), ...(device === undefined ? {} : { device }) };
  return new Element('validate', attributes, [new Element('command', { code: CODES[verdict] }, outputs)]);
}
