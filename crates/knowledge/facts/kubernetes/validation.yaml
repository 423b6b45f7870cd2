messages:
- id: kubernetes-apply-failed-conflict
  says: 'Apply failed with {count} conflict'
  unless: 'conflict occurred while applying object'
  lasts: true
  means: the manifest sets a field that another program has set since, and server-side apply does not overwrite it unless forced
  cure: The message names the program and the field behind it. Remove the field from the manifest if that program should own it, as an autoscaler does with replicas. Otherwise apply with --force-conflicts, after checking the value that will be lost.
  run:
  - {reads: 'kubectl diff --server-side --force-conflicts -f <file>', if: 'to see the value that would go'}
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'if the manifest shall win'}
  seen: 'error: Apply failed with 1 conflict: conflict with "helm" using apps/v1: .spec.template.spec.containers[name="rook-ceph-operator"].image'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/internal/conflict.go
- id: kubernetes-body-must-type
  says: '{field} in body must be of type {type}: "{given}"'
  weak: true
  means: '{field} needs a value of type {type}, and the manifest gives one of type {given}'
  cure: Numbers, true and false must be unquoted, and strings quoted. With Helm use --set-string for strings and --set for the rest. Where a list or an object is expected, look at the example for this Rook version.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.mon.count: Invalid value: "string": spec.mon.count in body must be of type integer: "string"'
  source: https://github.com/kubernetes/kube-openapi/blob/43fb72c5454a/pkg/validation/errors/schema.go
- id: kubernetes-body-should-match
  says: '{field} in body should match ''{pattern}'''
  weak: true
  lasts: true
  means: the string at {field} does not have the format that its definition (CRD) requires
  cure: Compare it with the example for your Rook version; the message shows the format as a regular expression.
  seen: 'The CephBlockPoolRadosNamespace "a" is invalid: spec.clusterID: Invalid value: "my cluster": spec.clusterID in body should match ''^[a-zA-Z0-9_-]+$'''
  source: https://github.com/kubernetes/kube-openapi/blob/43fb72c5454a/pkg/validation/errors/schema.go
- id: kubernetes-cannot-handled
  says: 'cannot be handled as a {kind}: {reason}'
  weak: true
  lasts: true
  means: 'a field of this {kind} has a value of the wrong type, so the API server cannot read it'
  cure: In a Secret the values under data must be base64 without a line break; write plain text under stringData. Elsewhere put numbers and true or false in quotation marks where a string is expected.
  seen: 'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 4'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/rest.go
- id: kubernetes-create-typed-patch-object-field-not-declared
  says:
  - 'failed to create typed patch object {...}field not declared in schema'
  - 'strict decoding error: unknown field'
  lasts: true
  means: 'the object has a field that the installed definition (CRD) does not know'
  cure: 'Correct the name or indentation of the field, or apply the CRDs of the version that runs. Never apply older ones: fields that they lack are dropped from the objects.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a Rook field that is spelled correctly, without Helm'}
  seen:
  - 'failed to create typed patch object (rook-ceph/rook-ceph; ceph.rook.io/v1, Kind=CephCluster): .spec.storage.storeType: field not declared in schema'
  - 'strict decoding error: unknown field "spec.storage.storeType"'
  source:
  - https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/internal/structuredmerge.go
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/runtime/error.go
- id: kubernetes-customresourcedefinitions-apiextensions-already
  says: 'customresourcedefinitions.apiextensions.k8s.io "{crd}" already exists'
  means: the definition {crd} is in the cluster already, and "kubectl create" only creates new objects
  cure: 'To update it use "kubectl apply --server-side --force-conflicts". Do not delete the old one first: all objects of that kind would be deleted with it, for Rook the clusters and pools. Never replace a CRD with an older one: fields that it lacks are dropped from the objects.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the file of the definitions, if they are not older than those in the cluster'}
  seen: 'Error from server (AlreadyExists): error when creating "crds.yaml": customresourcedefinitions.apiextensions.k8s.io "cephclusters.ceph.rook.io" already exists'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/errors/errors.go
- id: kubernetes-duplicate-value
  says: '{field}: Duplicate value:'
  weak: true
  lasts: true
  means: 'two entries at {field} have the same name or number, where each must have its own'
  cure: Remove or rename one of them. With Helm it often comes from a volume, port or device that the chart adds already and the values add again. Change only the new entry, not one that is in use.
  seen: 'Deployment.apps "app" is invalid: spec.template.spec.containers[0].ports[1].name: Duplicate value: "http"'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/validation/field/errors.go
- id: kubernetes-field-immutable
  says: 'field is immutable'
  means: a field was changed that can be set only when the object is created
  cure: Restore the old value. If the change is needed, create a second object under another name, and move to it.
  risky:
    loses: deleting a PVC, PV, OBC, snapshot, Secret or object of ceph.rook.io can delete its data, and a Service loses its address, so never do it to those
    advice: An object that holds no data can be saved, deleted and recreated.
  seen: 'Deployment.apps "rook-ceph-operator" is invalid: spec.selector: Invalid value: field is immutable'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
- id: kubernetes-invalid-value-must-no-more
  says: 'Invalid value: "{name}": must be no more than {number} {unit}'
  weak: true
  means: 'the name "{name}" is longer than the {number} characters that Kubernetes allows there'
  cure: 'Shorten the name that it begins with, in the resource or the entry of the spec that you wrote: operators add suffixes of their own to it. Where objects with data have the name already, create a new one alongside them.'
  seen: 'Service "a-store-with-a-name" is invalid: metadata.name: Invalid value: "rook-ceph-rgw-a-store-with-a-name": must be no more than 63 bytes'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/api/validate/content/errors.go
- id: kubernetes-json-cannot-unmarshal-into-go-struct-field
  says: 'json: cannot unmarshal {given} into Go struct field EnvVar.{field} of type string'
  lasts: true
  means: an environment variable has an unquoted {given} value, and only strings are allowed there
  cure: 'Quote the value: "true", "3". In a Helm template pipe it through quote, and with --set use --set-string.'
  seen: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal bool into Go struct field EnvVar.spec.template.spec.containers.env.value of type string'
  source: https://github.com/kubernetes-sigs/json/blob/2d320260d730/internal/golang/encoding/json/decode.go
- id: kubernetes-list-server-could-not-find-requested-resource
  says: 'failed to list {type}: the server could not find the requested resource'
  unless: 'volumesnapshot'
  lasts: true
  means: this program tries to watch objects of type {type}, for which the cluster has no definition (CRD) in that version
  cure: 'Apply the CRDs of the exact version of that program: crds.yaml for Rook, those of csi-addons for its objects. If the type belongs to Kubernetes itself, the cluster is too old or too new for this program.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a type of Rook, without Helm'}
  seen: 'Failed to watch *v1alpha1.CSIAddonsNode: failed to list *v1alpha1.CSIAddonsNode: the server could not find the requested resource'
  source: https://github.com/kubernetes/client-go/blob/v0.35.3/tools/cache/reflector.go
- id: kubernetes-metadata-annotations-too-long
  says: 'metadata.annotations: Too long'
  means: kubectl apply cannot store the last version of a large object, such as a definition (CRD), in an annotation
  cure: 'Use "kubectl apply --server-side --force-conflicts", or "kubectl replace" if the object exists. With Argo CD set the sync option ServerSideApply=true. Never replace a CRD with an older one: fields that it lacks are dropped from the objects.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the file that was refused, if it is not older than what is in the cluster'}
  seen: 'The CustomResourceDefinition "drivers.csi.ceph.io" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'
  source: https://github.com/rook/rook/issues/11949
- id: kubernetes-middleware-kubernetescrd-does-not-exist
  says: 'middleware "{middleware}@kubernetescrd" does not exist'
  lasts: true
  means: the route to this page references the Traefik middleware {middleware}, which does not exist in that namespace, so Traefik serves the route to nobody
  cure: The part of that name before the first dash is the namespace in which Traefik looks. Create the Middleware there, or reference the one in another namespace in full, if Traefik allows it (allowCrossNamespace). If a policy or a GitOps tool should have created it, check why that did not run.
  seen: 'ERR error="middleware \"rook-ceph-sso@kubernetescrd\" does not exist" entryPointName=websecure routerName=rook-ceph-dashboard@kubernetes'
  source: https://doc.traefik.io/traefik/v3.8/reference/routing-configuration/kubernetes/crd/http/middleware/
- id: kubernetes-no-matches-kind-version
  says: 'no matches for kind "{kind}" in version'
  means: 'the cluster does not know {kind}: its definition (CRD) is missing or has another version'
  cure: 'Install the software that provides {kind} first. For ceph.rook.io apply crds.yaml of your version, for snapshot.storage.k8s.io the CRDs of external-snapshotter, for monitoring.coreos.com the Prometheus operator. If the CRD exists in a newer version, correct apiVersion instead: never apply an older CRD.'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a kind of ceph.rook.io, without Helm'}
  seen: 'no matches for kind "Widget" in version "example.com/v1"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go
- id: kubernetes-required-value
  says: '{field}: Required value'
  weak: true
  lasts: true
  means: '{field} must be set, and the manifest leaves it out'
  cure: Add it. If it is there, check whether it is indented wrongly or belongs to another version of the definitions (CRDs).
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'if the CRDs are older than the program that writes the object, with those of its version'}
  seen: 'The CephObjectStore "my-store" is invalid: spec.gateway.instances: Required value'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/validation/field/errors.go
- id: kubernetes-server-does-not-resource-type
  says: 'the server doesn''t have a resource type "{resource}"'
  lasts: true
  means: 'the cluster has no definition (CRD) for {resource}'
  cure: 'Check whether kubectl talks to the right cluster. If so, apply crds.yaml of your Rook version, or for volumesnapshots the CRDs of the external-snapshotter. If they were there before, someone deleted them, and with them all objects of that kind: read Rook''s page on restoring CRDs before you start the operator again.'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if it is the right cluster, and the Rook CRDs were never there'}
  - {reads: 'kubectl config current-context'}
  seen: 'error: the server doesn''t have a resource type "cephcluster"'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/cmd/util/helpers.go
- id: kubernetes-spec-preserveunknownfields-invalid-value-true
  says: 'spec.preserveUnknownFields: Invalid value: true: must be false'
  lasts: true
  means: the definition (CRD) in the cluster dates from v1beta1 and has a setting that the new one does not allow
  cure: 'Save all objects of this kind and stop their operator: with the field set to false, what the schema lacks is dropped from them. Then set it with the command below, apply the new CRD at once, and compare the objects before you start the operator.'
  run:
  - {changes: 'kubectl patch crd <name> --type merge -p ''{"spec":{"preserveUnknownFields":false}}''', if: 'with the CRD of the message, when its objects are saved and their operator is stopped'}
  seen: 'The CustomResourceDefinition "objectbuckets.objectbucket.io" is invalid: spec.preserveUnknownFields: Invalid value: true: must be false in order to use defaults in the schema'
  source: https://github.com/kubernetes/apiextensions-apiserver/blob/v0.35.3/pkg/apis/apiextensions/validation/validation.go
- id: kubernetes-status-storedversions-invalid-value-spec-versions
  says: 'status.storedVersions[{...}Invalid value: "{version}"{...}spec.versions'
  lasts: true
  means: 'the new definition (CRD) no longer has version {version}, but objects may still be stored in it'
  cure: 'Keep the old CRD until all objects are rewritten: "kubectl get KIND -A -o yaml | kubectl replace -f -" does it and changes nothing else. Then remove {version} from status.storedVersions with the command below, and apply the new CRD. Never delete the CRD: all its objects would be deleted with it.'
  run:
  - {changes: 'kubectl get <kind> -A -o yaml | kubectl replace -f -', if: 'first, to rewrite all objects'}
  - {changes: 'kubectl patch crd <name> --subresource=status --type merge -p ''{"status":{"storedVersions":["<version>"]}}''', if: 'then, with the version that the CRD stores now', hazard: irreversible}
  seen: 'CustomResourceDefinition.apiextensions.k8s.io "volumesnapshots.snapshot.storage.k8s.io" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": must appear in spec.versions'
  source: https://github.com/kubernetes/kubernetes/issues/87691
- id: kubernetes-unsupported-value-supported-values
  says: '{field}: Unsupported value: "{value}": supported values:'
  weak: true
  means: '{field} does not accept the value "{value}"'
  cure: 'Use one of the values that the message lists; they are case-sensitive. If the documentation mentions "{value}", the definitions (CRDs) in the cluster are older than it: apply crds.yaml of your Rook version.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if the documentation of your Rook names the value, without Helm'}
  seen: 'The CephFilesystem "myfs" is invalid: spec.dataPools[0].compressionMode: Unsupported value: "on": supported values: "none", "passive", "aggressive", "force", ""'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/validation/field/errors.go
- id: kubernetes-validating-existing-crs-against-new-crd-schema
  says: 'error validating existing CRs against new CRD''s schema for "{crd}"'
  lasts: true
  means: objects of {crd} in the cluster do not match its new definition, so OLM does not upgrade the operator
  cure: 'The rest of the message names the object and the field: correct that field. Then delete the failed InstallPlan, so that OLM creates a new one; never delete the CRD.'
  run:
  - {changes: 'kubectl -n <namespace> edit {crd} <name>', if: 'to correct the field'}
  - {changes: 'kubectl -n <namespace of the operator> delete installplan <failed plan>', if: 'after that'}
  seen: 'error validating existing CRs against new CRD''s schema for "storageclusters.ocs.openshift.io": error validating custom resource against new schema for StorageCluster openshift-storage/ocs: updated validation is too restrictive'
  source: https://github.com/operator-framework/operator-lifecycle-manager/blob/master/pkg/controller/operators/catalog/step.go
