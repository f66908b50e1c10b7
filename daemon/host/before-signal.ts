const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * While `act` runs, a signal that ends the process first waits for `cleanUp`. A second signal does not wait.
 * @param cleanUp reports its own failures
 */
export async function withSignalCleanup<T>(act: () => Promise<T>, cleanUp: () => Promise<unknown>): Promise<T> {
  const stopListening = (): void => {
    for (const signal of SIGNALS) process.off(signal, received);
  };
  const received = (signal: NodeJS.Signals): void => {
    stopListening();
    const isHandled = process.listenerCount(signal) > 0;
    const resume = (): void => {
      if (!isHandled) process.kill(process.pid, signal);
    };
    cleanUp().then(resume, resume);
  };
  for (const signal of SIGNALS) process.on(signal, received);
  try {
    return await act();
  } finally {
    stopListening();
  }
}
