/** The health check. It calls no dependency, so that polling it is cheap. */
export const handler = () =>
  Promise.resolve({
    statusCode: 200,
    headers: { "content-type": "application/json", "cache-control": "no-store" },
    body: JSON.stringify({ status: "ok" }),
  });
