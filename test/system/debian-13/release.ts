/** Importing this makes the test's hosts Debian 13. */
process.env['DEBIAN_RELEASE'] = 'trixie';

export {};
