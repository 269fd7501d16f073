// The URL at which the site will be published, with a final slash. It is empty unless the builder sets `DLQ_LAB_SITE`.
const given = process.env['DLQ_LAB_SITE'];

export const site = given ? new URL(given.endsWith('/') ? given : `${given}/`).href : '';
