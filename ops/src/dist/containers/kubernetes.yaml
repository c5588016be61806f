# Three nodes: set image: to the name of your image, then
# openssl rand -hex 16 | kubectl create secret generic starling --from-file=token=/dev/stdin
# kubectl apply -f kubernetes.yaml
# kubectl exec starling-0 -- env STARLING_JAVA_OPTS=-Xmx512m starling train --cluster starling-0
apiVersion: v1
kind: Service
metadata:
  name: starling
  labels: {app: starling}
spec:
  # Gives each pod a stable DNS name even before it is ready, because nodes find each other first.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: starling}
  ports:
    - {name: control, port: 25520, protocol: TCP}
    - {name: data-tcp, port: 25571, protocol: TCP}
    - {name: data, port: 25521, protocol: UDP}
    - {name: web, port: 8080, protocol: TCP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: starling
spec:
  serviceName: starling
  # Must equal the number of entries in --join.
  replicas: 3
  # Each node waits for a majority of the list, so the pods must start in parallel.
  podManagementPolicy: Parallel
  # Nodes refuse another build, so a rolling update cannot work. To change the image:
  # kubectl scale statefulset starling --replicas 0, wait until the pods are gone, then apply this file.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: starling}
  template:
    metadata:
      labels: {app: starling}
    spec:
      # A node hands its learners over to other nodes before it exits.
      terminationGracePeriodSeconds: 60
      # With the container's securityContext, this follows the Pod Security Standard "restricted".
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: node
          image: starling:latest
          imagePullPolicy: IfNotPresent
          # Fully qualified names, because a pod can resolve its own before the DNS server can.
          # The page listens on all addresses: probes use the pod's, kubectl port-forward uses localhost.
          args: ["node", "--name", "$(POD)", "--bind", "$(ADDRESS)", "--web", "0.0.0.0:8080", "--join",
            "starling-0.$(DOMAIN),starling-1.$(DOMAIN),starling-2.$(DOMAIN)"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - name: STARLING_TOKEN
              valueFrom: {secretKeyRef: {name: starling, key: token}}
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: DOMAIN
              value: starling.$(NAMESPACE).svc.cluster.local
          ports:
            - {name: control, containerPort: 25520, protocol: TCP}
            - {name: data-tcp, containerPort: 25571, protocol: TCP}
            - {name: data, containerPort: 25521, protocol: UDP}
            - {name: web, containerPort: 8080, protocol: TCP}
          # /metrics responds even while a node waits for the others.
          startupProbe:
            httpGet: {path: /metrics, port: web}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 24
          # Checks that the control port is open. starling status shows cluster membership.
          readinessProbe:
            tcpSocket: {port: control}
            periodSeconds: 10
          livenessProbe:
            httpGet: {path: /metrics, port: web}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          # Java counts cores by the limit and ignores the request. A node runs up to one lane (worker thread)
          # per core, so three here. Without a limit it would use the whole host.
          # The Java heap gets half of the memory limit.
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {cpu: "3", memory: 4Gi}
          volumeMounts:
            - {name: shm, mountPath: /dev/shm}
            - {name: home, mountPath: /var/lib/starling}
            - {name: results, mountPath: /var/lib/starling/.local/state/starling}
            - {name: tmp, mountPath: /tmp}
      volumes:
        # Caches and the unpacked native libraries. Deleted with the pod.
        - name: home
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        # For the log buffers of the transport. They count as memory of the pod.
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 1Gi}
  # The queue, checkpoints and unfetched results outlive their pod, in a volume of the default storage class.
  volumeClaimTemplates:
    - metadata: {name: results}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
