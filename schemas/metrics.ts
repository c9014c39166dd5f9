/** The CloudWatch namespace of the product's own metrics. */
export const metricNamespace = "SuyTon";
