import { startProgram } from '../../lib/os/processes/program.js';
import { Conversation } from './checks/conversation.js';
import type { ServiceConfiguration } from './configuration/configuration.js';

const MAIL_TIMEOUT_MS = 30_000;
const SMTP = 25;

/**
 * Send an email alert.
 * @throws if delivery fails
 */
export async function sendAlert(
  { alerts, title, comment }: ServiceConfiguration,
  subject: string,
  env: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  if (!alerts) return;
  const headers = [
    ...(alerts.from === undefined ? [] : [`From: ${alerts.from}`]),
    `To: ${alerts.to}`,
    `Subject: ${title === undefined ? '' : `[${title}] `}${subject}`,
  ];
  const body = [
    subject,
    ...(title === undefined ? [] : [`Service name: ${title}`]),
    ...(comment === undefined ? [] : [`Comment: ${comment}`]),
  ];
  const lines = [...headers, '', ...body];
  if (alerts.smtp !== undefined) {
    await deliver(alerts.smtp, alerts.from ?? 'root', alerts.to, lines);
    return;
  }
  const end = await startProgram('sendmail', ['-t'], {
    env: { ...env, PATH: `${env['PATH'] ?? ''}:/usr/sbin:/usr/lib` },
    timeout: MAIL_TIMEOUT_MS,
    stdout: 'diagnostics',
    input: `${lines.join('\n')}\n`,
  }).ended;
  if (end.kind !== 'exited' || end.status !== 0) throw new Error(`sendmail: ${end.stderr.trim() || end.kind}`);
}

const parseAddress = (text: string): string => /<([^>]+)>/.exec(text)?.[1] ?? text.trim();

async function deliver(server: string, from: string, to: string, lines: readonly string[]): Promise<void> {
  const connection = await Conversation.open({ address: server, port: SMTP }, AbortSignal.timeout(MAIL_TIMEOUT_MS));
  const command = async (text: string, answer: RegExp) => {
    connection.send(`${text}\r\n`);
    let line = await connection.expect(answer);
    while (line[3] === '-') line = await connection.expect(answer);
  };
  try {
    let greeting = await connection.expect(/^220/);
    while (greeting[3] === '-') greeting = await connection.expect(/^220/);
    await command('HELO localhost', /^2/);
    await command(`MAIL FROM:<${parseAddress(from)}>`, /^2/);
    for (const recipient of to.split(',')) await command(`RCPT TO:<${parseAddress(recipient)}>`, /^2/);
    await command('DATA', /^3/);
    await command(`${lines.map((line) => line.replace(/^\./, '..')).join('\r\n')}\r\n.`, /^2/);
    connection.send('QUIT\r\n');
    connection.finish();
  } finally {
    connection.close();
  }
}
