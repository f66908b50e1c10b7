/** Uses a connection to a daemon, and closes it even after a failure. */
export async function withClient<Client extends { close(): unknown }, Result>(
  connecting: Promise<Client>,
  use: (client: Client) => Promise<Result>,
): Promise<Result> {
  const client = await connecting;
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}
